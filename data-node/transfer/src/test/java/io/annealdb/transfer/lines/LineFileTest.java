package io.annealdb.transfer.lines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.annealdb.points.line.LineBuffer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class LineFileTest {
    private static final String EXPORT =
            """
            # INFLUXDB EXPORT: 1677-09-21T00:12:43Z - 2262-04-11T23:47:16Z
            # DDL
            CREATE DATABASE "plant" WITH NAME autogen
            # DML
            # CONTEXT-DATABASE:plant
            # CONTEXT-RETENTION-POLICY:autogen
            kiln,site=a temp=1 1
            kiln,site=it's\\ "b" note="two
            lines, \\"quoted\\"",temp=2 2
            # CONTEXT-RETENTION-POLICY:raw

            kiln temp=3 3
            """;

    private final List<String> found = new ArrayList<>();

    private final LineFile.Visitor visitor =
            new LineFile.Visitor() {
                @Override
                public void statement(String influxQl) {
                    found.add(influxQl);
                }

                @Override
                public void take(String database, String policy, LineBuffer lines) {
                    String text = new String(lines.toBytes(), StandardCharsets.UTF_8);
                    found.add(database + "." + policy + ": " + text);
                }
            };

    private void read(byte[] file, String database, int batchBytes) throws IOException {
        new LineFile(new ByteArrayInputStream(file), database, "", visitor, batchBytes).read();
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(out)) {
            zip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return out.toByteArray();
    }

    /** A pipe that is empty for a moment says that nothing is available. */
    @Test
    void allMembersOfGzipAreReadFromAPipe() throws IOException {
        InputStream pipe =
                new SequenceInputStream(
                        new ByteArrayInputStream(gzip("kiln temp=1 1\n")),
                        new ByteArrayInputStream(gzip("kiln temp=2 2\n")));

        new LineFile(pipe, "plant", "", visitor, 1 << 20).read();

        assertThat(found).containsExactly("plant.: kiln temp=1 1\nkiln temp=2 2\n");
    }

    @Test
    void aQuoteInTheNameOfAFieldHidesNoChangeOfDatabase() throws IOException {
        String file = "pipe 3\"=1 1\n# CONTEXT-DATABASE:b\npipe 3\"=2 1\n";

        read(file.getBytes(StandardCharsets.UTF_8), "a", 1 << 20);

        assertThat(found).containsExactly("a.: pipe 3\"=1 1\n", "b.: pipe 3\"=2 1\n");
    }

    @Test
    void anExportSaysWhereItsLinesBelong() throws IOException {
        byte[] plain = EXPORT.getBytes(StandardCharsets.UTF_8);
        for (byte[] file : List.of(plain, gzip(EXPORT), Zstd.compress(plain))) {
            found.clear();
            read(file, "", 1 << 20);
            assertThat(found)
                    .containsExactly(
                            "CREATE DATABASE \"plant\" WITH NAME autogen",
                            """
                            plant.autogen: kiln,site=a temp=1 1
                            kiln,site=it's\\ "b" note="two
                            lines, \\"quoted\\"",temp=2 2
                            """,
                            "plant.raw: kiln temp=3 3\n");
        }
    }

    @Test
    void linesWithoutAPlaceGoToTheOneThatIsNamed() throws IOException {
        read("m v=1 1\r\nm v=2 2".getBytes(StandardCharsets.UTF_8), "db", 1);
        assertThat(found).containsExactly("db.: m v=1 1\n", "db.: m v=2 2\n");
        assertThatThrownBy(() -> read("m v=1 1".getBytes(StandardCharsets.UTF_8), "", 1))
                .hasMessageContaining("--db");
    }

    @Test
    void aQuotationMarkThatIsNeverClosedCostsItsLineAlone() throws IOException {
        String text = "m v=\"open 1\n" + "m v=1 1\n".repeat(200_000);
        read(text.getBytes(StandardCharsets.UTF_8), "db", 1 << 24);
        assertThat(found)
                .singleElement()
                .asString()
                .endsWith("m v=1 1\n")
                .hasSize(text.length() + 5);
    }
}
