package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LauncherIT {
    @Test
    void argumentsKeepTheirCharactersWithoutALocale() throws Exception {
        // The shell makes the bytes: this JVM may have no locale either.
        String script = "exec \"$0\" help \"$(printf 'gr\\303\\266\\303\\237e')\"";
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", script, DevCluster.anneal().get(0))
                        .redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("LC_") || name.equals("LANG"));

        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).isEqualTo(2);
        assertThat(said).contains("größe");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "data, '', -XX:MaxRAM=64g, 96",
        "meta, '', -XX:MaxRAM=64g, 96",
        "data, 4g, -XX:MaxRAM=64g, 96",
        "data, 50%, -XX:MaxRAM=64g, 96",
        "data, 512m, -XX:MaxRAM=64g, 96",
        "data, 100m, -XX:MaxRAM=64g, 96",
        "data, 64m, -XX:MaxRAM=64g, 64",
        "data, '', -XX:MaxRAM=64g -Xmx64m, 64",
        "data, '', -Xms256m, 256"
    })
    void aHeapBeginsSmallOnALargeMachine(String node, String heap, String options, long megabytes)
            throws Exception {
        assertThat(flags(node, heap, options))
                .contains("-XX:InitialHeapSize=" + (megabytes << 20) + " ");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "'', -XX:MaxRAM=4g, 4",
        "50%, -XX:MaxRAM=4g, 4",
        "256m, '', 4",
        "2g, '', 4",
        "128m, '', 1",
        "16g, '', 8",
        "16384m, '', 8",
        "'', -Xmx128m, 1",
        "2g, -XX:G1HeapRegionSize=2m, 2"
    })
    void aDataNodeHasRegionsThatItsBuffersFitInto(String heap, String options, long megabytes)
            throws Exception {
        assertThat(flags("data", heap, options + " -XX:+PrintFlagsFinal"))
                .containsPattern("G1HeapRegionSize += " + (megabytes << 20) + " ");
    }

    /** Else G1 marks without end while live objects fill too little of the heap to enlarge it. */
    @ParameterizedTest
    @Tag("long")
    @EnabledOnJre(JRE.JAVA_25)
    @CsvSource({"data", "meta"})
    void youngObjectsFitIntoWhatAGrowingHeapKeepsFree(String node) throws Exception {
        String flags = flags(node, "", "-XX:+UnlockExperimentalVMOptions -XX:+PrintFlagsFinal");

        assertThat(value(flags, "G1MaxNewSizePercent") + value(flags, "G1HeapWastePercent"))
                .isLessThanOrEqualTo(value(flags, "MinHeapFreeRatio"));
    }

    private static int value(String flags, String name) {
        Matcher flag = Pattern.compile(" " + name + " += (\\d+) ").matcher(flags);
        assertThat(flag.find()).as(name).isTrue();
        return Integer.parseInt(flag.group(1));
    }

    /** What the JVM of a node prints of its flags. */
    private static String flags(String node, String heap, String options) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(DevCluster.anneal().get(0), node, "--help")
                        .redirectErrorStream(true);
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        builder.environment().remove("_JAVA_OPTIONS");
        builder.environment().put("ANNEAL_HEAP", heap);
        builder.environment()
                .put("JDK_JAVA_OPTIONS", options + " -Xshare:auto -XX:+PrintCommandLineFlags");
        return output(builder);
    }

    @Test
    void anOlderJavaIsRefusedWithWhatToInstall(@TempDir Path jdk) throws Exception {
        Path java = Files.createDirectory(jdk.resolve("bin")).resolve("java");
        Files.setPosixFilePermissions(
                Files.createFile(java), PosixFilePermissions.fromString("rwx------"));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"21.0.8\"\n");
        ProcessBuilder builder = new ProcessBuilder(DevCluster.anneal().getFirst(), "status");
        builder.redirectErrorStream(true).environment().put("JAVA_HOME", jdk.toString());

        Process process = builder.start();
        String said = process.inputReader().readAllAsString();

        assertThat(process.waitFor()).isOne();
        assertThat(said).contains("is Java 21; install a JDK, 25 or newer, or set JAVA_HOME.");
    }

    /** Java silently does without an archive that was made with other flags or jars. */
    @Test
    @Tag("long")
    @EnabledOnJre(JRE.JAVA_25)
    void nodesAndCommandsStartFromTheirArchives(@TempDir Path release) throws Exception {
        output(new ProcessBuilder("cp", "-R", "target/anneal/.", release.toString()));
        String anneal = release.resolve("anneal").toString();
        output(new ProcessBuilder("sh", anneal, "rehearse"));

        for (String command :
                List.of("data", "meta", "dev", "status", "import", "backup", "certs")) {
            ProcessBuilder help = new ProcessBuilder("sh", anneal, command, "--help");
            help.environment().put("JDK_JAVA_OPTIONS", "-Xlog:class+load");
            assertThat(output(help).lines().filter(line -> line.contains("cli.Anneal source")))
                    .as(command)
                    .singleElement()
                    .asString()
                    .endsWith("shared objects file");
        }

        // A library's class that an archived one needs, and that cannot be archived itself, is read
        // from its jar before every main(): after all jars were opened, and signed ones verified.
        ProcessBuilder node = new ProcessBuilder("sh", anneal, "data", "--help");
        node.environment().put("JDK_JAVA_OPTIONS", "-Xlog:class+load");
        assertThat(output(node).lines().filter(line -> line.contains("source: file:")))
                .allMatch(line -> line.contains("/anneal-cli-") || line.contains("/picocli-"));
    }

    private static String output(ProcessBuilder builder) throws Exception {
        Process process = builder.redirectErrorStream(true).start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** Without the first flag large answers use up the direct memory, a thread at a time. */
    @Test
    @Tag("long")
    void nodesOfADevClusterKeepNoLargeBuffersAndBeginSmall(@TempDir Path dir) throws IOException {
        DevCluster.start(dir, 1, 1).close();

        assertThat(dir.resolve("run").resolve("data-1.start"))
                .content()
                .contains("-Djdk.nio.maxCachedBufferSize=", "-Xms96m", "-Djdk.util.jar.version=");
    }

    /** Some of them without the others would leave the second compiler without profiles. */
    @Test
    @Tag("long")
    void nodesOfADevClusterGetAllSettingsOfTheCompilers(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.start(dir, 1, 1)) {
            ProcessHandle node = ProcessHandle.of(cluster.pid("data-1")).orElseThrow();
            assertThat(compilerFlags(node))
                    .isNotEmpty()
                    .isEqualTo(compilerFlags(node.parent().orElseThrow()));
        }
    }

    private static List<String> compilerFlags(ProcessHandle process) {
        return Stream.of(process.info().arguments().orElseThrow())
                .filter(flag -> flag.matches("-XX:[^=]*(Tier\\d|C1|Inlin|Profile|Trivial).*"))
                .toList();
    }
}
