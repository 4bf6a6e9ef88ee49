package io.annealdb.query.grammar;

import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.Symbol;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/** Expressions: fields, conditions, and what stands between the brackets of a call. */
final class ExprParser {
    private static final String TYPES = "float, integer, unsigned, string, boolean, field, tag";

    /** Conditions joined by the same word that are left as they stand, one within the other. */
    private static final int CHAIN_MAX = 16;

    private final Tokens tokens;

    ExprParser(Tokens tokens) {
        this.tokens = tokens;
    }

    Expr expr() {
        Expr first = operand();
        Operator operator = operator(tokens.peek().symbol());
        if (operator == null) {
            return first;
        }
        Deque<Expr> operands = new ArrayDeque<>();
        Deque<Operator> operators = new ArrayDeque<>();
        operands.push(first);
        for (; operator != null; operator = operator(tokens.peek().symbol())) {
            tokens.take();
            while (!operators.isEmpty() && operators.peek().precedence() >= operator.precedence()) {
                fold(operands, operators);
            }
            operators.push(operator);
            boolean matches = operator == Operator.MATCHES || operator == Operator.NOT_MATCHES;
            operands.push(matches ? regex() : operand());
        }
        while (!operators.isEmpty()) {
            fold(operands, operators);
        }
        return balanced(operands.pop());
    }

    private static void fold(Deque<Expr> operands, Deque<Operator> operators) {
        Expr right = operands.pop();
        Expr left = operands.pop();
        operands.push(new Expr.Binary(operators.pop(), left, right));
    }

    /** Thousands of conditions in a row, as programs write them, must not nest as deeply. */
    private static Expr balanced(Expr expr) {
        if (!(expr instanceof Expr.Binary last) || !last.operator().logical()) {
            return expr;
        }
        List<Expr> parts = new ArrayList<>();
        Expr left = expr;
        while (left instanceof Expr.Binary binary && binary.operator() == last.operator()) {
            parts.add(balanced(binary.right()));
            left = binary.left();
        }
        parts.add(balanced(left));
        Collections.reverse(parts);
        return joined(last.operator(), parts);
    }

    private static Expr joined(Operator operator, List<Expr> parts) {
        int count = parts.size();
        if (count == 1) {
            return parts.get(0);
        }
        int left = count <= CHAIN_MAX ? count - 1 : count / 2;
        return new Expr.Binary(
                operator,
                joined(operator, parts.subList(0, left)),
                joined(operator, parts.subList(left, count)));
    }

    /** Null for what is none. */
    private static Operator operator(Symbol symbol) {
        return switch (symbol) {
            case OR -> Operator.OR;
            case AND -> Operator.AND;
            case EQ -> Operator.EQ;
            case NEQ -> Operator.NEQ;
            case MATCHES -> Operator.MATCHES;
            case NOT_MATCHES -> Operator.NOT_MATCHES;
            case LT -> Operator.LT;
            case LTE -> Operator.LTE;
            case GT -> Operator.GT;
            case GTE -> Operator.GTE;
            case ADD -> Operator.ADD;
            case SUB -> Operator.SUB;
            case BIT_OR -> Operator.BIT_OR;
            case BIT_XOR -> Operator.BIT_XOR;
            case MUL -> Operator.MUL;
            case DIV -> Operator.DIV;
            case MOD -> Operator.MOD;
            case BIT_AND -> Operator.BIT_AND;
            default -> null;
        };
    }

    private Expr operand() {
        return switch (tokens.peek().symbol()) {
            case IDENTIFIER -> reference();
            case DISTINCT -> distinct();
            case STRING, TRUE, FALSE, NUMBER, INTEGER, SPAN -> literal(false);
            case MUL -> wildcard();
            case REGEX -> regex();
            case LPAREN -> paren();
            case ADD, SUB -> signed();
            default -> throw tokens.unexpected(SyntaxErrors.OPERAND);
        };
    }

    private Expr paren() {
        tokens.take(Symbol.LPAREN);
        Expr inner = expr();
        tokens.take(Symbol.RPAREN);
        return new Expr.Paren(inner);
    }

    private Expr distinct() {
        Token word = tokens.take();
        if (tokens.at(Symbol.LPAREN)) {
            return new Expr.Call("distinct", arguments());
        }
        boolean touching = tokens.peek().start() == word.end();
        String expected = touching ? "(, identifier" : Symbol.IDENTIFIER.text();
        return new Expr.Distinct(tokens.take(Symbol.IDENTIFIER, expected).text());
    }

    private Expr wildcard() {
        tokens.take(Symbol.MUL);
        if (!tokens.takeIf(Symbol.DOUBLE_COLON)) {
            return new Expr.Wildcard(null);
        }
        if (tokens.takeIf(Symbol.FIELD)) {
            return new Expr.Wildcard(DataType.ANY_FIELD);
        }
        tokens.take(Symbol.TAG, "field, tag");
        return new Expr.Wildcard(DataType.TAG);
    }

    private Expr signed() {
        boolean negative = tokens.take().is(Symbol.SUB);
        Expr operand =
                switch (tokens.peek().symbol()) {
                    case NUMBER, INTEGER, SPAN -> null;
                    case IDENTIFIER -> reference();
                    case LPAREN -> paren();
                    default -> throw tokens.unexpected("identifier, number, duration, (");
                };
        return operand == null
                ? literal(negative)
                : new Expr.Binary(
                        Operator.MUL, new Expr.IntegerLiteral(negative ? -1 : 1), operand);
    }

    private Expr reference() {
        String name = tokens.identifier();
        if (tokens.at(Symbol.LPAREN)) {
            return new Expr.Call(name.toLowerCase(Locale.ROOT), arguments());
        }
        while (tokens.takeIf(Symbol.DOT)) {
            name += "." + tokens.identifier();
        }
        return new Expr.VarRef(name, tokens.takeIf(Symbol.DOUBLE_COLON) ? cast() : null);
    }

    private DataType cast() {
        DataType type =
                switch (tokens.peek().text().toLowerCase(Locale.ROOT)) {
                    case "float" -> DataType.FLOAT;
                    case "integer" -> DataType.INTEGER;
                    case "unsigned" -> DataType.UNSIGNED;
                    case "string" -> DataType.STRING;
                    case "boolean" -> DataType.BOOLEAN;
                    case "field" -> DataType.ANY_FIELD;
                    case "tag" -> DataType.TAG;
                    default -> throw tokens.unexpected(TYPES);
                };
        tokens.take();
        return type;
    }

    /** What stands between the brackets that follow; may be nothing. */
    List<Expr> arguments() {
        tokens.take(Symbol.LPAREN);
        List<Expr> arguments = tokens.at(Symbol.RPAREN) ? List.of() : tokens.list(this::expr);
        tokens.take(Symbol.RPAREN);
        return arguments;
    }

    private Expr literal(boolean negative) {
        Token token = tokens.take();
        return switch (token.symbol()) {
            case STRING -> new Expr.StringLiteral(token.text());
            case TRUE -> new Expr.BooleanLiteral(true);
            case FALSE -> new Expr.BooleanLiteral(false);
            case NUMBER -> {
                double value = Double.parseDouble(token.text());
                yield new Expr.NumberLiteral(negative ? -value : value);
            }
            case SPAN -> {
                long ns =
                        Literals.duration(token.text())
                                .orElseThrow(() ->
                                        SyntaxErrors.bare(Literals.durationProblem(token.text())));
                yield new Expr.DurationLiteral(negative ? -ns : ns);
            }
            default -> integer(token, negative);
        };
    }

    private Expr integer(Token token, boolean negative) {
        return Literals.integer(token.text(), negative)
                .orElseThrow(() -> tokens.errors().at("unable to parse integer", token));
    }

    /** An expression between slashes. */
    Expr.Regex regex() {
        Token token = tokens.take(Symbol.REGEX);
        try {
            return new Expr.Regex(token.text());
        } catch (IllegalArgumentException e) {
            throw tokens.errors().before(e.getMessage(), token);
        }
    }
}
