package io.annealdb.cli.dev;

import io.annealdb.points.owned.OwnerOnly;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * {@code D/run/<node>.start}: starts one node in the foreground, as {@code dev} does. It ends up,
 * by exec, as the very process whose PID the node writes down.
 */
final class StartScript {
    /** The flags by which a node starts fast and becomes fast. */
    private static final List<String> TUNING =
            List.of(
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:+UnlockExperimentalVMOptions",
                    "-XX:ArchiveRelocationMode=",
                    "-Xms",
                    "-XX:G1ExpandByPercentOfAvailable=",
                    "-XX:G1MaxNewSizePercent=",
                    "-XX:G1HeapRegionSize=",
                    "-XX:SharedArchiveFile=",
                    "-XX:AOTCache=",
                    "-XX:-AOTReplayTraining",
                    "-Xlog:cds",
                    "-Xlog:aot",
                    "-Djdk.nio.maxCachedBufferSize=",
                    "-XX:Tier0",
                    "-XX:Tier3",
                    "-XX:Tier4",
                    "-XX:MaxInlineLevel=",
                    "-XX:FreqInlineSize=",
                    "-XX:InlineSmallCode=",
                    "-XX:-C1UpdateMethodData",
                    "-XX:TypeProfileLevel=",
                    "-XX:MinInlineFrequencyRatio=",
                    "-XX:InlineFrequencyRatio=",
                    "-XX:MaxTrivialSize=",
                    "-XX:+UseTransparentHugePages");

    private StartScript() {}

    /**
     * Writes it.
     *
     * @param heap the most that the node's heap may take: {@code 512m}, or {@code 20%} of the
     *     memory
     */
    static Path write(DevFolder folder, DevNode node, String heap) throws IOException {
        Path config = folder.config(node.name());
        OwnerOnly.write(config, node.toml().getBytes(StandardCharsets.UTF_8));
        OwnerOnly.correct(config); // settings may hold a secret
        List<String> command = new ArrayList<>();
        command.add(ChildJava.executable());
        command.addAll(ChildJava.flags(ChildJava.ACCESS));
        command.addAll(ChildJava.flags(TUNING));
        command.add("-XX:+ExitOnOutOfMemoryError"); // half a node is worse than none
        command.add(
                heap.endsWith("%")
                        ? "-XX:MaxRAMPercentage=" + heap.substring(0, heap.length() - 1)
                        : "-Xmx" + heap);
        command.addAll(List.of("-cp", classPath(), ChildJava.MAIN, node.kind().command()));
        command.addAll(List.of("--config", folder.config(node.name()).toString()));
        command.addAll(List.of("--pid-file", folder.pid(node.name()).toString()));
        command.addAll(List.of("--log-file", folder.log(node.name()).toString()));
        Path script = folder.start(node.name());
        Files.writeString(
                script,
                "#!/bin/sh\n# Starts "
                        + node.name()
                        + " of this dev cluster in the foreground.\nexec "
                        + command.stream().map(StartScript::quoted).collect(Collectors.joining(" "))
                        + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        return script;
    }

    /**
     * Absolute entries, since the script may be called from anywhere; jars that all lie in one
     * folder, as those of the distribution do, are said by the folder.
     */
    private static String classPath() {
        List<Path> entries =
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toAbsolutePath())
                        .toList();
        Set<Path> folders = entries.stream().map(Path::getParent).collect(Collectors.toSet());
        boolean allJars = entries.stream().allMatch(entry -> entry.toString().endsWith(".jar"));
        if (allJars && folders.size() == 1 && entries.size() > 1) {
            return folders.iterator().next().resolve("*").toString();
        }
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
