package io.annealdb.cli.dev;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a command of this program in a JVM of its own. */
public final class ChildJava {
    static final String MAIN = "io.annealdb.cli.Anneal";

    /** The flags by which libraries reach into the JDK, and get their classes. */
    static final List<String> ACCESS =
            List.of("--add-", "--enable-native", "--sun-misc-unsafe", "-Djdk.util.jar.version=");

    /** Set by the launcher: the class path of the libraries that only some commands need. */
    private static final String EXTRA_JARS = "anneal.extra-jars";

    private ChildJava() {}

    static String executable() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** The command line up to the program's arguments. */
    public static List<String> withAllJars() {
        String own = System.getProperty("java.class.path");
        String extra = System.getProperty(EXTRA_JARS);
        List<String> line = new ArrayList<>();
        line.add(executable());
        line.addAll(flags(ACCESS));
        line.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx512m"));
        line.addAll(List.of("-cp", extra == null ? own : own + File.pathSeparator + extra, MAIN));
        return line;
    }

    /** Those of this JVM that begin in one of some ways. */
    static List<String> flags(List<String> prefixes) {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> prefixes.stream().anyMatch(flag::startsWith))
                .toList();
    }

    /**
     * Waits for its end.
     *
     * @param what the command does, for the error
     * @throws IOException with its output, unless it ends with 0
     */
    public static void run(List<String> line, String what) throws IOException {
        Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
        try {
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int exitCode = process.waitFor();
            if (exitCode != 0) {
                throw new IOException(
                        what + " ended with exit code " + exitCode + ": " + output.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + what, e);
        } finally {
            process.destroy();
        }
    }
}
