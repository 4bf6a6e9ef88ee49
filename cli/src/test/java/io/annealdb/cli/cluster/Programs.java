package io.annealdb.cli.cluster;

import java.io.File;
import java.util.Arrays;
import java.util.Optional;

/** Programs of others that some tests need, and without which they are skipped. */
public final class Programs {
    private Programs() {}

    public static Optional<File> find(String name) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> new File(folder, name))
                .filter(File::canExecute)
                .findFirst();
    }
}
