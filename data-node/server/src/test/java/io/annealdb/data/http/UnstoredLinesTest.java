package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.Precision;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class UnstoredLinesTest {
    private final UnstoredLines unstored = new UnstoredLines();

    private void addPiece(String lines) {
        byte[] body = lines.getBytes(StandardCharsets.UTF_8);
        unstored.add(LineProtocol.parse(body, body.length, Precision.NANOSECOND, 0));
    }

    @Test
    void piecesAreReportedAsOneBody() {
        addPiece("a");
        addPiece("m v=1\nm time=1");
        addPiece("b\nn time=1");
        assertThatThrownBy(unstored::refuseIfAny)
                .hasMessage(
                        """
                        partial write: invalid field name: input field "time" on measurement "m" is invalid
                        unable to parse 'a': missing fields
                        unable to parse 'b': missing fields dropped=2\
                        """);
    }

    @Test
    void aWrongFileIsNotQuotedInFull() {
        addPiece("x".repeat(3 * UnstoredLines.QUOTED_MAX) + "\ny\nz");
        assertThatThrownBy(unstored::refuseIfAny)
                .hasMessageEndingWith("missing fields\nunable to parse 2 more lines")
                .satisfies(e ->
                        assertThat(e.getMessage()).hasSizeLessThan(2 * UnstoredLines.QUOTED_MAX));
    }
}
