package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.annealdb.data.http.answer.DocumentBytes;
import io.annealdb.data.http.prometheus.MessageTooLargeException;
import io.annealdb.data.http.prometheus.RemoteSeries;
import io.annealdb.data.node.RealCluster;
import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.proto.prometheus.Label;
import io.annealdb.proto.prometheus.Matcher;
import io.annealdb.proto.prometheus.ReadRequest;
import io.annealdb.proto.prometheus.ReadResponse;
import io.annealdb.proto.prometheus.Sample;
import io.annealdb.proto.prometheus.SelectedSeries;
import io.annealdb.proto.prometheus.Selection;
import io.annealdb.proto.prometheus.Series;
import io.annealdb.proto.prometheus.WriteRequest;
import io.annealdb.query.Spill;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrometheusTest {
    private static final String SELECT_UP =
            "SELECT value FROM up WHERE time >= 1000000 AND time <= 2999999";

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

    private static HttpResponse<byte[]> post(String pathAndQuery, byte[] body) {
        return api.sendForBytes(
                api.request(pathAndQuery)
                        .header("Content-Encoding", "snappy")
                        .header("Accept-Encoding", "snappy")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    private static Series up(double... values) {
        Series.Builder series =
                Series.newBuilder()
                        .addLabels(label("__name__", "up"))
                        .addLabels(label("job", "a b"));
        for (int i = 0; i < values.length; i++) {
            series.addSamples(Sample.newBuilder().setTimeMs(1_000L * i + 5).setValue(values[i]));
        }
        return series.build();
    }

    private static Label label(String name, String value) {
        return Label.newBuilder().setName(name).setValue(value).build();
    }

    private static byte[] written(Series series) {
        return packed(WriteRequest.newBuilder().addSeries(series).build().toByteArray());
    }

    @Test
    void aMetricIsAMeasurementItsLabelsAreTags() {
        assertThat(post("/api/v1/prom/write?db=db", written(up(1.5, Double.NaN, 3))).statusCode())
                .isEqualTo(204);
        Rows rows = api.written.get(0).rows();
        assertThat(rows.size()).as("what is no number is left out").isEqualTo(2);
        assertThat(rows.series(0)).hasToString("up,__name__=up,job=a\\ b");
        assertThat(rows.shape(0).name(0)).isEqualTo("value");
        assertThat(rows.value(1, 0)).isEqualTo(new FieldValue.FloatValue(3));
        assertThat(rows.time(1)).isEqualTo(2_005_000_000L);
    }

    /** A field that this version's messages do not have, as Prometheus sends it. */
    private static UnknownFieldSet unknown(int number) {
        return UnknownFieldSet.newBuilder()
                .addField(
                        number,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.EMPTY)
                                .build())
                .build();
    }

    @Test
    void whatCannotBeStoredIsNotAcknowledged() {
        String path = "/api/v1/prom/write?db=db";
        WriteRequest version2 = WriteRequest.newBuilder().setUnknownFields(unknown(5)).build();
        assertThat(post(path, packed(version2.toByteArray())).statusCode()).isEqualTo(415);
        Series histogram = up().toBuilder().setUnknownFields(unknown(4)).build();
        assertThat(post(path, written(histogram)).statusCode()).isEqualTo(415);
        assertThat(api.written).isEmpty();
        WriteRequest both = WriteRequest.newBuilder().addSeries(histogram).addSeries(up(1)).build();
        HttpResponse<byte[]> reply = post(path, packed(both.toByteArray()));
        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.body())
                .asString()
                .contains("partial write: 1 series of native histograms");
        assertThat(api.written).hasSize(1);
    }

    @Test
    void whatWouldBeStoredAsSomethingElseIsNamedAndTheRestStored() {
        Sample inMicroseconds = Sample.newBuilder().setTimeMs(1_798_400_000_000_000L).build();
        WriteRequest request =
                WriteRequest.newBuilder()
                        .addSeries(up(1).toBuilder().addLabels(label("disk", "C:\\")))
                        .addSeries(up(1).toBuilder().addLabels(label("volume", "C:\\")))
                        .addSeries(up(2).toBuilder().addSamples(inMicroseconds))
                        .build();

        HttpResponse<byte[]> reply =
                post("/api/v1/prom/write?db=db", packed(request.toByteArray()));

        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.body()).asString().contains("backslash", "1 samples", "outside");
        Rows rows = api.written.get(0).rows();
        assertThat(rows.size()).isEqualTo(2);
        assertThat(rows.series(0).tag("volume")).isEqualTo("C:\\");
        assertThat(rows.value(1, 0)).isEqualTo(new FieldValue.FloatValue(2));
    }

    @Test
    void aFormThatIsNotTakenIsToldByItsHeaders() {
        HttpRequest.Builder request =
                api.request("/api/v1/prom/write?db=db")
                        .header(
                                "Content-Type",
                                "application/x-protobuf;proto=io.prometheus.write.v2.Request")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(written(up(1))));
        assertThat(api.sendForBytes(request).statusCode()).isEqualTo(415);
    }

    @Test
    void theDatabaseIsLookedAtBeforeTheBody() {
        byte[] nonsense = {1, 2, 3};
        for (String path : List.of("/api/v1/prom/write", "/api/v1/prom/read")) {
            assertThat(post(path, nonsense))
                    .satisfies(reply -> assertThat(reply.statusCode()).isEqualTo(400))
                    .satisfies(reply ->
                            assertThat(reply.body()).asString().contains("database is required"));
            assertThat(post(path + "?db=x", nonsense).statusCode()).isEqualTo(404);
            for (byte[] body :
                    List.of(nonsense, new byte[0], new byte[] {-1, -1, -1, -1, 127, 0})) {
                assertThat(post(path + "?db=db", body))
                        .satisfies(reply -> assertThat(reply.statusCode()).isEqualTo(400))
                        .satisfies(reply ->
                                assertThat(reply.body())
                                        .asString()
                                        .contains("snappy: corrupt input"));
            }
        }
    }

    @Test
    void aMessageThatUnpacksBeyondTheLimitIsTooLarge() {
        byte[] packed = packed(new byte[ServedApi.BODY_BYTES_MAX + 1]);
        assertThat(packed).hasSizeLessThan(ServedApi.BODY_BYTES_MAX);
        assertThat(post("/api/v1/prom/write?db=db", packed).statusCode()).isEqualTo(413);
    }

    private static Matcher matcher(Matcher.Kind kind, String label, String value) {
        return Matcher.newBuilder().setKind(kind).setLabel(label).setValue(value).build();
    }

    private static byte[] asked(Matcher... matchers) {
        Selection selection =
                Selection.newBuilder()
                        .setStartMs(1)
                        .setEndMs(2)
                        .addAllMatchers(List.of(matchers))
                        .build();
        return packed(ReadRequest.newBuilder().addSelections(selection).build().toByteArray());
    }

    private static byte[] packed(byte[] message) {
        SnappyJavaCompressor compressor = new SnappyJavaCompressor();
        byte[] out = new byte[compressor.maxCompressedLength(message.length)];
        return Arrays.copyOf(
                out, compressor.compress(message, 0, message.length, out, 0, out.length));
    }

    private static HttpResponse<byte[]> readUp(SeriesColumns... runs) {
        api.scans.put(SELECT_UP, List.of(runs));
        return post(
                "/api/v1/prom/read?db=db", asked(matcher(Matcher.Kind.EQUAL, "__name__", "up")));
    }

    private static List<Series> seriesOf(HttpResponse<byte[]> reply) throws IOException {
        return ReadResponse.parseFrom(unpacked(reply.body())).getResults(0).getSeriesList();
    }

    private static SeriesColumns run(String key, FieldType type, long[] times, long... bits) {
        return new SeriesColumns(
                SeriesKey.ofCanonical(key),
                times,
                new Column[] {new Column(type, bits, null, null)});
    }

    /** One each ms, the first ones before 1970. */
    private static SeriesColumns samples(String job, int from, int to) {
        return run(
                "up,job=" + job,
                FieldType.INTEGER,
                LongStream.range(from, to).map(row -> (row - 5) * 1_000_000).toArray(),
                LongStream.range(from, to).toArray());
    }

    @Test
    void anAnswerOfSeveralPagesIsOneBlock() throws IOException {
        int rows = 15_000;
        HttpResponse<byte[]> reply =
                readUp(samples("a", 0, 7), samples("a", 7, rows), samples("b", 0, rows));
        List<Sample> expected =
                IntStream.range(0, rows)
                        .mapToObj(
                                row -> Sample.newBuilder().setTimeMs(row - 5).setValue(row).build())
                        .toList();
        assertThat(seriesOf(reply))
                .extracting(Series::getSamplesList)
                .containsExactly(expected, expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    up                           | __name__:up
                    up,Zone=b                    | Zone:b;__name__:up
                    up,job=a                     | __name__:up;job:a
                    up,Zone=b,__name__=x,job=a   | Zone:b;__name__:x;job:a
                    up,__name=a,__name__2=b      | __name:a;__name__:up;__name__2:b
                    up,job=a,job=b               | __name__:up;job:b
                    up,job=a=b                   | __name__:up;job:a=b
                    u\\ p,Z\\,=a\\=b,job=c\\d | Z,:a=b;__name__:u p;job:c\\d
                    up,__name__=x,ü=é            | __name__:x;ü:é
                    """)
    void labelsAreTheTagsAndTheMetricSortedByName(String key, String labels) throws IOException {
        Series series = seriesOf(readUp(run(key, FieldType.INTEGER, new long[1], 1))).get(0);
        assertThat(series.getLabelsList())
                .extracting(label -> label.getName() + ":" + label.getValue())
                .containsExactly(labels.split(";"));
    }

    @Test
    void aResponseThatIsTooLargeIsRefusedAsSoonAsThatIsKnown() {
        RemoteSeries response = new RemoteSeries(1_000, new DocumentBytes(() -> Spill.NONE));
        response.beginSelection();
        response.expect(50);
        response.add(samples("a", 5, 55));

        assertThatThrownBy(() -> response.expect(50)).isInstanceOf(MessageTooLargeException.class);
        assertThatThrownBy(() -> response.add(samples("b", 5, 55)))
                .isInstanceOf(MessageTooLargeException.class);
    }

    @Test
    void aSelectionIsASelect() {
        post(
                "/api/v1/prom/read?db=db",
                asked(
                        matcher(Matcher.Kind.EQUAL, "__name__", "up"),
                        matcher(Matcher.Kind.NOT_EQUAL, "job", "a"),
                        matcher(Matcher.Kind.MATCHES, "host", "a|b"),
                        matcher(Matcher.Kind.NOT_MATCHES, "zone", "c.*")));
        post("/api/v1/prom/read?db=db", asked(matcher(Matcher.Kind.MATCHES, "__name__", "u.")));
        assertThat(api.executed)
                .containsExactly(
                        "SELECT value FROM up WHERE time >= 1000000 AND time <= 2999999"
                                + " AND job::tag != 'a' AND host::tag =~ /^(?:a|b)$/"
                                + " AND zone::tag !~ /^(?:c.*)$/",
                        "SELECT value FROM /^(?:u.)$/ WHERE time >= 1000000 AND time <= 2999999"
                                + " AND _name =~ /^(?:u.)$/");
    }

    @Test
    void anAnswerHasTheLastFiniteNumberOfEachMillisecond() throws IOException {
        String key = "up,Zone=b,job=a";
        long one = Double.doubleToLongBits(1);
        long infinity = Double.doubleToLongBits(Double.POSITIVE_INFINITY);
        api.lacks(SELECT_UP, 7, "it is away");
        HttpResponse<byte[]> reply =
                readUp(
                        run("up,job=0", FieldType.FLOAT, new long[] {1_000_000}, infinity),
                        run(key, FieldType.FLOAT, new long[] {1_000_000, 1_000_001}, one, one),
                        run(key, FieldType.INTEGER, new long[] {1_999_998}, 2),
                        run(key, FieldType.FLOAT, new long[] {1_999_999}, infinity),
                        run(key, FieldType.BOOLEAN, new long[] {2_000_000}, 1));
        assertThat(reply.statusCode()).isEqualTo(200);
        assertThat(reply.headers().firstValue("Content-Encoding")).contains("snappy");
        assertThat(reply.headers().firstValue("Content-Type")).contains("application/x-protobuf");
        assertThat(reply.headers().firstValue("X-Anneal-Incomplete")).contains("7");
        Series up =
                Series.newBuilder()
                        .addLabels(label("Zone", "b"))
                        .addLabels(label("__name__", "up"))
                        .addLabels(label("job", "a"))
                        .addSamples(Sample.newBuilder().setTimeMs(1).setValue(2))
                        .build();
        assertThat(ReadResponse.parseFrom(unpacked(reply.body())))
                .isEqualTo(
                        ReadResponse.newBuilder()
                                .addResults(SelectedSeries.newBuilder().addSeries(up))
                                .build());
    }

    @Test
    void whatIsWrittenThroughOneNodeIsReadThroughAnother(@TempDir Path dir) throws Exception {
        try (RealCluster cluster = new RealCluster(dir, 1).start(1, 2).awaitCaughtUp()) {
            HttpClient client = HttpClient.newHttpClient();
            assertThat(post(client, cluster, 1, "/query?q=CREATE+DATABASE+db", new byte[0]))
                    .isNotEmpty();
            assertThat(post(client, cluster, 1, "/api/v1/prom/write?db=db", written(up(1.5, 3))))
                    .isEmpty();
            Selection up =
                    Selection.newBuilder()
                            .setStartMs(0)
                            .setEndMs(5_000)
                            .addMatchers(matcher(Matcher.Kind.EQUAL, "__name__", "up"))
                            .build();
            byte[] question = ReadRequest.newBuilder().addSelections(up).build().toByteArray();
            byte[] answer = post(client, cluster, 2, "/api/v1/prom/read?db=db", packed(question));
            assertThat(ReadResponse.parseFrom(unpacked(answer)).getResults(0).getSeriesList())
                    .containsExactly(up(1.5, 3));
        }
    }

    private static byte[] post(
            HttpClient client, RealCluster cluster, int node, String pathAndQuery, byte[] body)
            throws Exception {
        int port = cluster.node(node).httpAddress().getPort();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + pathAndQuery))
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                        .build();
        HttpResponse<byte[]> reply = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        assertThat(reply.statusCode()).isBetween(200, 204);
        return reply.body();
    }

    private static byte[] unpacked(byte[] packed) {
        byte[] out = new byte[new SnappyJavaDecompressor().getUncompressedLength(packed, 0)];
        new SnappyJavaDecompressor().decompress(packed, 0, packed.length, out, 0, out.length);
        return out;
    }
}
