package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private List<String> holders = List.of("data-2");
    private long millis;
    private final CatchUp catchUp = new CatchUp(() -> false, () -> holders, () -> millis);

    @Test
    void itIsPendingWhileALivePeerHoldsHints() {
        assertThat(catchUp.pending().orElseThrow()).contains("data-2");
        holders = List.of();
        assertThat(catchUp.pending()).isEmpty();
        holders = List.of("data-2");
        assertThat(catchUp.pending()).as("it was only away").isPresent();
    }

    @Test
    void hintsThatAreStuckAreNotAwaitedForEver() {
        millis = CatchUp.PATIENCE.toMillis();
        assertThat(catchUp.pending()).isEmpty();
    }
}
