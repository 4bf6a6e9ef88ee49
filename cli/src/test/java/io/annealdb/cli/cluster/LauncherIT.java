package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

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
}
