package io.annealdb.query.grammar;

import io.annealdb.query.ast.Symbol;

/** Text to tokens, one after the other; what no token begins with becomes one that fits nowhere. */
final class Lexer {
    private final String text;
    private int at;
    private Symbol previous = Symbol.SEMICOLON;
    private Symbol beforePrevious = Symbol.SEMICOLON;

    Lexer(String text) {
        this.text = text;
    }

    Token next() {
        skipBlanks();
        Token token = at == text.length() ? token(Symbol.END_OF_TEXT, "", at) : read();
        beforePrevious = previous;
        previous = token.symbol();
        return token;
    }

    private void skipBlanks() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\uFEFF') {
                at++;
            } else if (c == '-' && peek(1) == '-') {
                while (at < text.length() && peek(0) != '\n' && peek(0) != '\r') {
                    at++;
                }
            } else if (c == '/' && peek(1) == '*' && text.indexOf("*/", at + 2) >= 0) {
                at = text.indexOf("*/", at + 2) + 2;
            } else {
                return;
            }
        }
    }

    /** The character so much further on; 0 behind the end. */
    private char peek(int further) {
        return at + further < text.length() ? text.charAt(at + further) : 0;
    }

    private Token read() {
        char c = text.charAt(at);
        if (isLetter(c)) {
            return word();
        }
        if (isDigit(c) || c == '.' && isDigit(peek(1))) {
            return number();
        }
        return switch (c) {
            case '"' -> quoted(Symbol.IDENTIFIER);
            case '\'' -> quoted(Symbol.STRING);
            case '$' -> unbound();
            case '/' -> regexMayStand() ? regex() : sign(Symbol.DIV);
            case '=' -> sign(peek(1) == '~' ? Symbol.MATCHES : Symbol.EQ);
            case '!' -> exclamation();
            case '<' -> less();
            case '>' -> sign(peek(1) == '=' ? Symbol.GTE : Symbol.GT);
            case ':' -> sign(peek(1) == ':' ? Symbol.DOUBLE_COLON : Symbol.COLON);
            case '+' -> sign(Symbol.ADD);
            case '-' -> sign(Symbol.SUB);
            case '*' -> sign(Symbol.MUL);
            case '%' -> sign(Symbol.MOD);
            case '&' -> sign(Symbol.BIT_AND);
            case '|' -> sign(Symbol.BIT_OR);
            case '^' -> sign(Symbol.BIT_XOR);
            case '(' -> sign(Symbol.LPAREN);
            case ')' -> sign(Symbol.RPAREN);
            case ',' -> sign(Symbol.COMMA);
            case ';' -> sign(Symbol.SEMICOLON);
            case '.' -> sign(Symbol.DOT);
            default -> illegal();
        };
    }

    /** A token that goes on to where the lexer has come. */
    private Token token(Symbol symbol, String value, int start) {
        return new Token(symbol, value, start, at, false);
    }

    private Token sign(Symbol symbol) {
        int start = at;
        at += symbol.text().length();
        return token(symbol, symbol.text(), start);
    }

    private Token exclamation() {
        return switch (peek(1)) {
            case '=' -> sign(Symbol.NEQ);
            case '~' -> sign(Symbol.NOT_MATCHES);
            default -> illegal();
        };
    }

    private Token less() {
        return switch (peek(1)) {
            case '=' -> sign(Symbol.LTE);
            case '>' -> sign(Symbol.NEQ);
            default -> sign(Symbol.LT);
        };
    }

    private Token illegal() {
        int start = at;
        at = text.offsetByCodePoints(at, 1);
        return token(Symbol.ILLEGAL, text.substring(start, at), start);
    }

    private Token word() {
        int start = at;
        String word = letters();
        return token(Symbol.ofWord(word), word, start);
    }

    private String letters() {
        int start = at;
        while (isLetter(peek(0)) || isDigit(peek(0))) {
            at++;
        }
        return text.substring(start, at);
    }

    private Token number() {
        int start = at;
        Symbol symbol = Symbol.INTEGER;
        skipDigits();
        if (peek(0) == '.') {
            symbol = Symbol.NUMBER;
            at++;
            skipDigits();
        } else if (beginsUnit(peek(0))) {
            symbol = Symbol.SPAN;
            while (beginsUnit(peek(0)) || isDigit(peek(0))) {
                at++;
            }
        }
        return token(symbol, text.substring(start, at), start);
    }

    private void skipDigits() {
        while (isDigit(peek(0))) {
            at++;
        }
    }

    /**
     * @param symbol of what stands between such quotes
     */
    private Token quoted(Symbol symbol) {
        int start = at++;
        char quote = text.charAt(start);
        StringBuilder value = new StringBuilder();
        while (at < text.length() && text.charAt(at) != '\n') {
            char c = text.charAt(at++);
            if (c == quote) {
                return token(symbol, value.toString(), start);
            }
            if (c == '\\' && at < text.length()) {
                char escaped = text.charAt(at++);
                if ("n\\'\"".indexOf(escaped) < 0) {
                    return token(Symbol.BAD_ESCAPE, "\\" + escaped, at - 1);
                }
                value.append(escaped == 'n' ? '\n' : escaped);
            } else {
                value.append(c);
            }
        }
        return token(Symbol.BAD_STRING, value.toString(), start);
    }

    private Token unbound() {
        int start = at++;
        String name = "";
        if (isLetter(peek(0))) {
            name = letters();
        } else if (peek(0) == '"') {
            Token quoted = quoted(Symbol.IDENTIFIER);
            name = quoted.text();
        }
        return token(Symbol.UNBOUND, "$" + name, start);
    }

    /** A slash begins an expression where InfluxDB looks for one; elsewhere it divides. */
    private boolean regexMayStand() {
        return switch (previous) {
            case MATCHES, NOT_MATCHES, SELECT, FROM, BY, COMMA, DOT -> true;
            case LPAREN -> // of a call
                    beforePrevious == Symbol.IDENTIFIER || beforePrevious == Symbol.DISTINCT;
            case EQ -> beforePrevious == Symbol.MEASUREMENT;
            default -> false;
        };
    }

    /** {@code \/} is a slash, all else stays. */
    private Token regex() {
        int start = at++;
        StringBuilder pattern = new StringBuilder();
        while (at < text.length() && text.charAt(at) != '\n') {
            char c = text.charAt(at++);
            if (c == '/') {
                return token(Symbol.REGEX, pattern.toString(), start);
            }
            if (c == '\\' && at < text.length() && text.charAt(at) != '\n') {
                char escaped = text.charAt(at++);
                pattern.append(escaped == '/' ? "/" : "\\" + escaped);
            } else {
                pattern.append(c);
            }
        }
        return token(Symbol.BAD_REGEX, "", start);
    }

    private static boolean isLetter(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean beginsUnit(char c) {
        return c != '_' && isLetter(c) || c == 'µ';
    }
}
