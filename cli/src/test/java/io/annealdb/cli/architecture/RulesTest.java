package io.annealdb.cli.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Rules that are cited by number stand in docs/rules.md, each with tests that exist. */
class RulesTest {
    private static final Path TOP = Path.of("..");

    private static final Pattern CITED =
            Pattern.compile("(?<![A-Za-z0-9])([SDOR]\\d)(?![A-Za-z0-9])");

    /** A rule, up to the next one or the next heading. */
    private static final Pattern RULE =
            Pattern.compile("(?ms)^\\*\\*([SDOR]\\d)\\. (.*?)(?=^\\*\\*[SDOR]\\d\\. |^#|\\z)");

    private static final Pattern TEST = Pattern.compile("`([\\w.]+Test)`");

    private static final Map<String, String> RULES = new TreeMap<>();
    private static final List<Path> FILES = new ArrayList<>();

    @BeforeAll
    static void read() throws IOException {
        Matcher rule = RULE.matcher(Files.readString(TOP.resolve("docs/rules.md")));
        while (rule.find()) {
            RULES.put(rule.group(1), rule.group(2));
        }
        Files.walkFileTree(
                TOP,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path dir, BasicFileAttributes about) {
                        String name = dir.getFileName().toString();
                        boolean ours = dir.equals(TOP) || !name.matches("\\..*|target");
                        return ours ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes about) {
                        if (file.toString().matches(".*\\.(java|md|proto)")) {
                            FILES.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    @Test
    void everyRuleThatIsCitedExists() throws IOException {
        Map<String, Path> unknown = new TreeMap<>();
        for (Path file : FILES) {
            Matcher cited = CITED.matcher(Files.readString(file));
            while (cited.find()) {
                if (!RULES.containsKey(cited.group(1))) {
                    unknown.put(cited.group(1), file);
                }
            }
        }
        assertThat(unknown).as("rules that docs/rules.md does not have").isEmpty();
    }

    @Test
    void everyRuleNamesTestsAndTheseExist() {
        assertThat(RULES).hasSizeGreaterThan(20);
        RULES.forEach((rule, text) -> {
            TreeSet<String> tests = new TreeSet<>();
            TEST.matcher(text).results().forEach(found -> tests.add(found.group(1)));
            assertThat(tests).as("tests of " + rule).isNotEmpty().allMatch(this::exists);
        });
    }

    /** A name may begin with packages, where several classes have it. */
    private boolean exists(String test) {
        Path end = Path.of(test.replace('.', '/') + ".java");
        return FILES.stream().anyMatch(file -> file.endsWith(end));
    }
}
