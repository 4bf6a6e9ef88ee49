package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.repair.message.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingShareTest {
    /** With so many values in the first windows. */
    private static DigestGrid grid(long... values) {
        DigestGrid grid = new DigestGrid();
        for (int window = 0; window < values.length; window++) {
            grid.add(window, 5, 0, 0, 0, values[window]);
        }
        return grid;
    }

    @Test
    void aFileIsWantedIfTheSuccessorIsMissingMostOfItsCells() throws IOException {
        DigestGrid theirs = grid(100, 60, 0, 900);
        List<Answer.Sum> cells = new ArrayList<>();
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
                cells.add(new Answer.Sum(0, theirs.cell(window, bucket).values()));
            }
        }
        MissingShare missing = new MissingShare(grid(100, 100, 100, 100), cells);

        assertThat(missing.wants(grid(100, 100, 100))).isFalse();
        assertThat(missing.wants(grid(0, 50))).isFalse();
        assertThat(missing.wants(grid(0, 50, 50))).isTrue();
        assertThat(missing.wants(grid(0, 0, 50, 40))).as("it has more elsewhere").isTrue();
        assertThat(missing.wants(grid(0, 0, 0, 0, 100))).as("deleted values").isFalse();
    }
}
