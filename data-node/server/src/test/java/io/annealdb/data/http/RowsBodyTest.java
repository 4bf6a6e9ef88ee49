package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.LineWriter;
import io.annealdb.points.line.Precision;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowsBodyTest {
    private static final long ONE = Double.doubleToRawLongBits(1);

    private static ServedApi api;

    @BeforeAll
    static void serve() throws IOException {
        api = new ServedApi();
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    @BeforeEach
    void forget() {
        api.forget();
    }

    private static HttpResponse<String> post(String path, byte[] body) {
        return api.send(
                api.request(path + "?db=db&rp=week")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    private static byte[] lines(Rows rows) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int row = 0; row < rows.size(); row++) {
            LineWriter.write(rows, row, out);
            out.write('\n');
        }
        return out.toByteArray();
    }

    private static String written() {
        return api.written.isEmpty()
                ? ""
                : new String(lines(api.written.get(0).rows()), StandardCharsets.UTF_8);
    }

    @Test
    void rowsGoToTheWriterAsTheyAre() {
        String text =
                """
                m,h=a\\ b b=true,f=1.5,i=-7i,s="say \\"hi\\", \\\\ twice" 5
                m,h=a\\ b f=2.5 6
                m,h=c f=2.5 -6
                """;
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        Rows rows = LineProtocol.parse(body, body.length, Precision.NANOSECOND, 0).rows();
        assertThat(post("/write/rows", RowsCodec.encode(rows)).statusCode()).isEqualTo(204);
        assertThat(written()).isEqualTo(text);
        assertThat(api.written.get(0).retentionPolicy()).isEqualTo("week");
    }

    /** Remote write and INTO make such series, and a restore brings them back. */
    @ParameterizedTest
    @ValueSource(strings = {"#m", "m,error=a\nb,job=x", "m,volume=C:\\"})
    void aSeriesThatBeginsNoLineIsStoredAsItIs(String key) {
        SeriesKey series = SeriesKey.ofCanonical(key);
        Map<String, FieldValue> fields = Map.of("f", new FieldValue.FloatValue(1));
        Rows rows = Rows.builder().add(series, 5, Stamp.NONE, fields).build();

        assertThat(post("/write/rows", RowsCodec.encode(rows)).statusCode()).isEqualTo(204);
        assertThat(api.written.get(0).rows().series(0)).isEqualTo(series);
    }

    /** Beside a good row, one that lines cannot bring, or bring as another. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'m,h=a'         | time | FLOAT    | 0                   | 5",
                "'m,time=a'      | f    | FLOAT    | 0                   | 5",
                "'m,b=1,a=2'     | f    | FLOAT    | 0                   | 5",
                "'m,a='          | f    | FLOAT    | 0                   | 5",
                "'m v=1 7\nm'    | f    | FLOAT    | 0                   | 5",
                "''              | f    | FLOAT    | 0                   | 5",
                "'m,h=a'         | ''   | FLOAT    | 0                   | 5",
                "'m,h=a'         | f    | FLOAT    | 9218868437227405312 | 5",
                "'m,h=a'         | f    | UNSIGNED | 3                   | 5",
                "'m,h=a'         | f    | INTEGER  | 3                   | 9223372036854775807",
            })
    void whatIsOddMeansWhatItMeansAsALine(
            String series, String field, FieldType type, long bits, long time) {
        Rows.Builder builder = Rows.builder();
        int stamp = builder.stamp(Stamp.NONE);
        Shape good = new Shape(List.of(new Shape.Column("f", FieldType.FLOAT)));
        Shape odd = new Shape(List.of(new Shape.Column(field, type)));
        int plain = builder.series(SeriesKey.ofCanonical("m,h=a"));
        builder.row(plain, 1, builder.shape(good), stamp).value(ONE);
        builder.row(builder.series(SeriesKey.ofCanonical(series)), time, builder.shape(odd), stamp)
                .value(bits);
        Rows rows = builder.build();
        HttpResponse<String> asLines = post("/write", lines(rows));
        String expected = written();
        api.forget();
        HttpResponse<String> asRows = post("/write/rows", RowsCodec.encode(rows));
        assertThat(asRows.statusCode()).isEqualTo(asLines.statusCode());
        assertThat(asRows.body()).isEqualTo(asLines.body());
        assertThat(written()).isEqualTo(expected).startsWith("m,h=a f=1.0 1\n");
    }

    @Test
    void whatIsNoneIsRefused() {
        HttpResponse<String> reply =
                post("/write/rows", "m f=1 1".getBytes(StandardCharsets.UTF_8));
        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.body()).contains("the body holds no rows: version 109");
        assertThat(api.written).isEmpty();
    }

    @Test
    void aSmallBodyDoesNotTakeAllMemory() {
        Rows.Builder rows = Rows.builder();
        int stamp = rows.stamp(Stamp.NONE);
        int series = rows.series(SeriesKey.ofCanonical("m"));
        int shape = rows.shape(new Shape(List.of(new Shape.Column("s", FieldType.STRING))));
        for (int row = 0; row < 20; row++) {
            long text = rows.text(new byte[ServedApi.BODY_BYTES_MAX / 10 + row]);
            rows.row(series, row, shape, stamp).value(text);
        }
        byte[] body = RowsCodec.encode(rows.build());
        assertThat(body.length).isLessThan(ServedApi.BODY_BYTES_MAX / 10);
        assertThat(post("/write/rows", body).body()).contains("a batch of more than 100000 bytes");
    }
}
