package io.annealdb.data.node;

import com.google.common.reflect.Reflection;
import io.annealdb.storage.disk.Directory;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A real disk whose writes and fsyncs hang or fail, or whose files open late, when a test says so.
 */
final class FaultyDisk {
    private static final Set<String> CHANGES = Set.of("write", "force", "forceFolder");

    private volatile CompletableFuture<Void> answering = CompletableFuture.completedFuture(null);
    private volatile boolean failing;
    private volatile Map<String, CompletableFuture<Void>> lateFolders = Map.of();

    Directory around(Directory real) {
        return faulty(Directory.class, real);
    }

    void hang() {
        answering = new CompletableFuture<>();
    }

    void fail() {
        failing = true;
    }

    /** Files in that folder are not opened before {@link #recover}. */
    void holdFilesIn(String folder) {
        lateFolders = Map.of(folder + "/", new CompletableFuture<>());
    }

    void recover() {
        lateFolders.values().forEach(held -> held.complete(null));
        failing = false;
        answering.complete(null);
    }

    private void awaitFolderOf(String path) {
        lateFolders.forEach((folder, held) -> {
            if (path.startsWith(folder)) {
                held.join();
            }
        });
    }

    private <T> T faulty(Class<T> type, Object real) {
        return Reflection.newProxy(
                type,
                (proxy, method, arguments) -> {
                    if (CHANGES.contains(method.getName())) {
                        answering.join();
                        if (failing) {
                            throw new IOException("Input/output error");
                        }
                    }
                    if (method.getName().equals("open")) {
                        awaitFolderOf((String) arguments[0]);
                    }
                    try {
                        Object answer = method.invoke(real, arguments);
                        if (failing && method.getName().startsWith("force")) {
                            throw new IOException(
                                    "Input/output error"); // or it would count as a recovery
                        }
                        Class<?> given = method.getReturnType();
                        boolean changes =
                                given == Directory.class || given == Directory.AppendFile.class;
                        return changes ? faulty(given, answer) : answer;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
