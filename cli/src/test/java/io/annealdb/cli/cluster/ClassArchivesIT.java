package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher's making of archives under faults, with scripts in place of java and sync. */
class ClassArchivesIT {
    /** Writes the archives that its flags name. A recording waits while there is a file "hold". */
    private static final String JAVA =
            """
            for flag; do
                case $flag in
                    -XX:AOTMode=*) mode=${flag#*=} ;;
                    -Xshare:dump) mode=dump ;;
                    -XX:AOTConfiguration=*) recorded=${flag#*=} ;;
                    -XX:AOTCache=* | -XX:SharedArchiveFile=*) archive=${flag#*=} ;;
                esac
            done
            case $mode in
                record)
                    echo recording >>calls
                    echo classes >"$recorded"
                    while [ -e hold ]; do sleep 0.05; done
                    ;;
                create | dump) echo classes >"$archive" ;;
                *) echo "started with [${archive##*/}]" ;;
            esac
            """;

    private static final String WITH_CACHE = "started with [classes.aot]";
    private static final String WITHOUT_CACHE = "started with []";
    private static final List<String> ARCHIVED =
            List.of("anneal.jar", "classes.aot", "classes.jsa", "classes.of");

    @TempDir Path home;
    private Path lib;
    private final List<Process> launchers = new ArrayList<>();

    @BeforeEach
    void unpackARelease() throws IOException {
        Files.copy(Path.of(DevCluster.anneal().getFirst()), home.resolve("anneal"));
        lib = Files.createDirectory(home.resolve("lib"));
        Files.createFile(lib.resolve("anneal.jar"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Files.createDirectory(home.resolve("bin"));
        program("java", JAVA);
        program("sync", "echo \"fsync ${1##*.}\" >>calls");
    }

    @AfterEach
    void letLaunchersEnd() throws Exception {
        Files.deleteIfExists(home.resolve("hold"));
        for (Process launcher : launchers) {
            launcher.waitFor();
        }
    }

    @Test
    void archivesAreMadeOnceAndFsynced() throws Exception {
        assertThat(output(launch())).contains(WITH_CACHE);
        assertThat(output(launch())).contains(WITH_CACHE);

        assertThat(calls()).containsExactly("recording", "fsync aot", "fsync jsa");
        assertThat(files()).containsExactlyInAnyOrderElementsOf(ARCHIVED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classes.aot", "classes.jsa"})
    void aDamagedArchiveIsMadeAgain(String name) throws Exception {
        output(launch());
        Files.writeString(lib.resolve(name), "clasSes\n");

        assertThat(output(launch())).contains(WITH_CACHE);
        assertThat(lib.resolve(name)).hasContent("classes");
    }

    @Test
    void aDamagedArchiveIsNotUsedWhileAnotherNodeMakesItAgain() throws Exception {
        output(launch());
        Files.writeString(lib.resolve("classes.aot"), "clasSes\n");
        launchAndHold();

        assertThat(output(launch())).contains(WITHOUT_CACHE);
    }

    @Test
    void anArchiveThatCannotBeFsyncedIsNotUsed() throws Exception {
        program("sync", "exit 1");

        assertThat(output(launch())).contains(WITHOUT_CACHE);
        assertThat(files()).containsExactlyInAnyOrder("anneal.jar", "classes.of");
    }

    /** As on a full disk. */
    @Test
    void aNodeStartsThoughTheStampCannotBeWritten() throws Exception {
        Files.createDirectory(lib.resolve("classes.of"));

        assertThat(output(launch())).contains(WITHOUT_CACHE);
    }

    @Test
    void aNodeThatComesSecondNeitherWaitsNorArchives() throws Exception {
        Process first = launchAndHold();

        Process second = launch();
        await().until(() -> !second.isAlive());
        Files.delete(home.resolve("hold"));

        assertThat(output(second)).contains(WITHOUT_CACHE);
        assertThat(output(first)).contains(WITH_CACHE);
        assertThat(calls()).containsOnlyOnce("recording");
    }

    @Test
    void aLauncherThatIsStoppedLeavesNoFiles() throws Exception {
        Process launcher = launchAndHold();

        launcher.toHandle().destroy();
        Files.delete(home.resolve("hold"));

        assertThat(launcher.waitFor()).isEqualTo(143);
        assertThat(files()).containsExactly("anneal.jar");
    }

    @Test
    void theFilesOfKilledLaunchersAreRemoved() throws Exception {
        Process gone = new ProcessBuilder("true").start();
        gone.waitFor();
        Files.createFile(lib.resolve("classes." + gone.pid() + ".recorded"));
        Path ofAReusedId = lib.resolve("classes." + ProcessHandle.current().pid() + ".making");
        Files.setLastModifiedTime(
                Files.createFile(ofAReusedId),
                FileTime.from(Instant.now().minus(Duration.ofHours(2))));

        assertThat(output(launch())).contains(WITH_CACHE);
        assertThat(files()).containsExactlyInAnyOrderElementsOf(ARCHIVED);
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(home.resolve("bin").resolve(name), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private Process launch() throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "anneal", "data");
        builder.environment().clear();
        builder.environment().put("JAVA_HOME", home.toString());
        builder.environment()
                .put("PATH", home.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        launchers.add(builder.directory(home.toFile()).redirectErrorStream(true).start());
        return launchers.getLast();
    }

    private Process launchAndHold() throws IOException {
        Files.createFile(home.resolve("hold"));
        Process launcher = launch();
        await().until(() -> files().stream().anyMatch(name -> name.endsWith(".recorded")));
        return launcher;
    }

    private static String output(Process launcher) throws Exception {
        String output = launcher.inputReader().readAllAsString();
        assertThat(launcher.waitFor()).as(output).isZero();
        return output;
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(home.resolve("calls"));
    }

    private List<String> files() {
        return List.of(lib.toFile().list());
    }
}
