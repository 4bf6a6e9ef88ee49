package io.annealdb.cli.completion;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A command as a shell completes it.
 *
 * @param words what is typed before its arguments, without {@code anneal}; empty for that itself
 * @param arguments what it takes besides options and the names of its commands
 */
public record CompletedCommand(
        List<String> words,
        String description,
        List<CompletedOption> options,
        List<Values> arguments,
        List<CompletedCommand> commands) {
    private static final Pattern CHOICES = Pattern.compile("[a-z-]+(\\|[a-z-]+)+");
    private static final Pattern NEXT_SENTENCE = Pattern.compile("(\\.$|\\. [A-Z].*)");

    /**
     * What stands for an option or an argument.
     *
     * @param label what the help calls it
     * @param choices all there are; empty where anything goes
     */
    record Values(String label, List<String> choices, boolean isFile) {
        private static Values of(ArgSpec argument) {
            boolean isFile =
                    argument.typeInfo().getAuxiliaryTypes() != null
                            && List.of(argument.typeInfo().getAuxiliaryTypes())
                                    .contains(Path.class);
            return new Values(argument.paramLabel(), choices(argument), isFile);
        }

        private static List<String> choices(ArgSpec argument) {
            if (argument.completionCandidates() != null) {
                return ImmutableList.copyOf(argument.completionCandidates());
            }
            if (argument.typeInfo().isEnum()) {
                return argument.typeInfo().getEnumConstantNames();
            }
            // The help names them: table|json.
            return CHOICES.matcher(argument.paramLabel()).matches()
                    ? Splitter.on('|').splitToList(argument.paramLabel())
                    : List.of();
        }
    }

    /**
     * An option.
     *
     * @param names such as {@code -o} and {@code --output}
     * @param values empty for one that stands alone
     */
    record CompletedOption(List<String> names, String description, List<Values> values) {}

    /** A command and all below it, as they are declared; without those that the help hides. */
    public static CompletedCommand of(CommandLine command) {
        return of(List.of(), command);
    }

    private static CompletedCommand of(List<String> words, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        return new CompletedCommand(
                words,
                sentence(spec.usageMessage().description()),
                spec.options().stream()
                        .filter(option -> !option.hidden())
                        .map(option ->
                                new CompletedOption(
                                        List.of(option.names()),
                                        sentence(option.description()),
                                        option.arity().max() == 0
                                                ? List.of()
                                                : List.of(Values.of(option))))
                        .toList(),
                spec.positionalParameters().stream().map(Values::of).toList(),
                command.getSubcommands().entrySet().stream()
                        .filter(entry -> isShown(entry.getValue()))
                        .map(entry -> of(with(words, entry), entry.getValue()))
                        .toList());
    }

    /** As one word, for functions that are named after it. */
    String functionName() {
        return "_anneal" + words.stream().map(word -> "_" + word).reduce("", String::concat);
    }

    String name() {
        return words.getLast();
    }

    private static boolean isShown(CommandLine command) {
        return !command.getCommandSpec().usageMessage().hidden();
    }

    private static List<String> with(List<String> words, Map.Entry<String, CommandLine> command) {
        return ImmutableList.<String>builder().addAll(words).add(command.getKey()).build();
    }

    /** The first sentence of a description: there is one line for it. */
    private static String sentence(String... description) {
        String text = String.join(" ", description).strip();
        return NEXT_SENTENCE.matcher(text).replaceFirst("");
    }
}
