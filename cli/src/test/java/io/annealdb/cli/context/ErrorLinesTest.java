package io.annealdb.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class ErrorLinesTest {
    @Test
    void aFileThatFailsWithoutAReasonGetsOne() {
        assertThat(ErrorLines.describe(new AccessDeniedException("/a")))
                .startsWith("/a: permission denied. Run");
        assertThat(ErrorLines.describe(new UncheckedIOException(new NoSuchFileException("/a"))))
                .startsWith("/a: no such file");
    }

    @Test
    void aReasonThatIsGivenStays() {
        assertThat(
                        ErrorLines.describe(
                                new FileSystemException("/a", null, "Read-only file system")))
                .isEqualTo("/a: Read-only file system");
        assertThat(
                        ErrorLines.describe(
                                new UncheckedIOException(
                                        "no backup", new NoSuchFileException("/a"))))
                .isEqualTo("no backup");
    }
}
