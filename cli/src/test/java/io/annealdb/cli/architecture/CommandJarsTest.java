package io.annealdb.cli.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import io.annealdb.cli.Anneal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The launcher gives commands that ask nodes a class path of few jars, and nodes one without those
 * in lib/extra: all that their code can reach is there.
 */
class CommandJarsTest {
    private static final Path LAUNCHER = Path.of("..", "anneal");
    private static final Pattern COMMAND = Pattern.compile("\\*\\\\ ([a-z]+)");
    private static final Pattern JARS =
            Pattern.compile("command_jars\\(\\) \\{.*?for name in ([^;]+);", Pattern.DOTALL);
    private static final Pattern EXTRA_GROUPS = Pattern.compile("<extra.groups>([^<]+)<");
    private static final Pattern JAR = Pattern.compile("/([^/]+)\\.jar!");

    /** It names all commands, of which a command line looks at one. */
    private static final String ROOT = "io.annealdb.cli.command.RootCommand";

    @Test
    @Tag("long")
    void theyHaveWhatTheirCodeCanReach() throws IOException {
        String launcher = Files.readString(LAUNCHER);
        List<String> commands =
                COMMAND.matcher(launcher).results().map(found -> found.group(1)).toList();
        assertThat(commands).contains("status", "repair");
        Matcher jars = JARS.matcher(launcher);
        assertThat(jars.find()).isTrue();
        List<String> names = List.of(jars.group(1).replace("\\\n", " ").trim().split("\\s+"));

        Set<String> missing = new TreeSet<>();
        for (JavaClass reached : reachedBy(commands)) {
            jarOf(reached)
                    .filter(jar -> names.stream().noneMatch(name -> jar.startsWith(name + "-")))
                    .ifPresent(jar -> missing.add(jar + " for " + reached.getName()));
        }
        assertThat(missing).isEmpty();
    }

    @Test
    @Tag("long")
    void nodesReachNoExtraLibrary() throws IOException {
        Matcher extra = EXTRA_GROUPS.matcher(Files.readString(Path.of("pom.xml")));
        assertThat(extra.find()).isTrue();
        List<String> groups = List.of(extra.group(1).split(","));
        Predicate<String> isExtra = name -> groups.stream().anyMatch(name::startsWith);

        assertThat(reachedBy(List.of("dataNode", "metaNode", "dev", "demo", "rehearse")))
                .extracting(JavaClass::getName)
                .noneMatch(isExtra);
        assertThat(reachedBy(List.of("certs"))).extracting(JavaClass::getName).anyMatch(isExtra);
    }

    private static Set<JavaClass> reachedBy(List<String> commands) {
        Set<JavaClass> reached = new HashSet<>();
        Deque<JavaClass> next = new ArrayDeque<>();
        next.add(ProductionCode.ALL.get(Anneal.class));
        commands.forEach(command -> next.add(ProductionCode.ALL.get(classOf(command))));
        next.add(ProductionCode.ALL.get(ROOT));
        while (!next.isEmpty()) {
            JavaClass one = next.remove();
            if (!reached.add(one) || !one.getName().startsWith("io.annealdb.")) {
                continue;
            }
            one.getDirectDependenciesFromSelf().stream()
                    .map(Dependency::getTargetClass)
                    .map(JavaClass::getBaseComponentType)
                    .filter(target -> !one.getName().equals(ROOT) || !isCommand(target))
                    .forEach(next::add);
        }
        return reached;
    }

    private static boolean isCommand(JavaClass type) {
        return type.getPackageName().equals("io.annealdb.cli.command")
                && type.getSimpleName().endsWith("Command");
    }

    private static String classOf(String command) {
        return "io.annealdb.cli.command."
                + Character.toUpperCase(command.charAt(0))
                + command.substring(1)
                + "Command";
    }

    /** Empty: ours, or the JDK's. */
    private static Optional<String> jarOf(JavaClass type) {
        String file = "/" + type.getName().replace('.', '/') + ".class";
        return Optional.ofNullable(CommandJarsTest.class.getResource(file))
                .flatMap(source -> JAR.matcher(source.toString()).results().findFirst())
                .map((MatchResult jar) -> jar.group(1));
    }
}
