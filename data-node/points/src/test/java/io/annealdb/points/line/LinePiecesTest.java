package io.annealdb.points.line;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinePiecesTest {
    private static final String LINES =
            "\uFEFFm,h=a v=1 1\r\nm,h=b s=\"two\nlines\" 2\n\n# comment\nbad\nm,time=x v=1\nm,h=a v=2\n";

    /** The rows as lines, the errors, and the refusals. */
    private static List<List<String>> content(List<ParsedLines> pieces) {
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        for (ParsedLines piece : pieces) {
            for (int row = 0; row < piece.rows().size(); row++) {
                LineWriter.write(piece.rows(), row, rows);
            }
        }
        return List.of(
                List.of(rows.toString(StandardCharsets.UTF_8)),
                pieces.stream().flatMap(piece -> piece.errors().stream()).toList(),
                pieces.stream().flatMap(piece -> piece.refused().stream()).toList());
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,1", "UTF-8,700", "UTF-8,2000", "UTF-16LE,1000"})
    void whereverPiecesEndTheySayWhatTheWholeBodySays(Charset charset, long pieceBytes) {
        byte[] body = (LINES.repeat(20) + "m v=3").getBytes(charset);
        List<ParsedLines> pieces = new ArrayList<>();
        LineProtocol.parseInPieces(
                        body,
                        body.length,
                        Precision.NANOSECOND,
                        7,
                        new KnownSeries(1 << 20),
                        pieceBytes)
                .forEachRemaining(pieces::add);

        ParsedLines whole = LineProtocol.parse(body, body.length, Precision.NANOSECOND, 7);
        assertThat(whole.rows().size()).isEqualTo(61);
        assertThat(pieces).hasSizeGreaterThan(20);
        assertThat(content(pieces)).isEqualTo(content(List.of(whole)));
    }
}
