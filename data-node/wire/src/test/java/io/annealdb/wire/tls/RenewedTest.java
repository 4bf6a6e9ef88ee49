package io.annealdb.wire.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewedTest {
    private boolean readable = true;
    private int reads;

    private String read(Path file) throws IOException {
        reads++;
        if (!readable) {
            throw new IOException("permission denied");
        }
        return Files.readString(file);
    }

    @Test
    void aFileThatCouldNotBeReadIsTriedAgainThoughItIsUnchanged(@TempDir Path dir)
            throws IOException {
        Path file = Files.writeString(dir.resolve("own.pem"), "old");
        Renewed<String> renewed = new Renewed<>(List.of(file), () -> read(file));
        Files.writeString(file, "renewed");
        readable = false;
        assertThat(renewed.get()).isEqualTo("old");

        readable = true;
        assertThat(renewed.get()).isEqualTo("renewed");

        renewed.get();
        assertThat(reads).isEqualTo(3);
    }
}
