package io.annealdb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.cli.context.CommandContext;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateFolderTest {
    @ParameterizedTest
    @CsvSource({"/states, /states/anneal", "'', /me/.local/state/anneal"})
    void aVariableThatIsEmptyCountsAsUnset(String states, Path folder) {
        Map<String, String> environment = Map.of("HOME", "/me", "XDG_STATE_HOME", states);

        assertThat(StateFolder.of(new CommandContext(null, null, environment, null, null)))
                .isEqualTo(folder);
    }
}
