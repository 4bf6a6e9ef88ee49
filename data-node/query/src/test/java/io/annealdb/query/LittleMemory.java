package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;

/** Answers statements in little memory and with a disk, and sees that all memory is given back. */
final class LittleMemory {
    private LittleMemory() {}

    static String answer(
            FakeCluster cluster,
            String statement,
            QueryLimits limits,
            long bytesMax,
            long share,
            Path folder) {
        QueryMemory little = new QueryMemory(bytesMax, share, new SpillFolder(folder, 0));
        String answer;
        try (QueryMemory.Room room = little.enter()) {
            QueryContext context =
                    new QueryContext("db", null, Answer.NOW, limits, () -> false, room, note -> {});
            answer = Answer.of(cluster, statement, context);
        }
        assertThatCode(() -> little.enter().take(bytesMax)).doesNotThrowAnyException();
        return answer;
    }
}
