package io.annealdb.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.Shape;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.points.line.LineWriter;
import io.annealdb.transfer.lines.MemoryTally;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.Tally;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.msgpack.jackson.dataformat.MessagePackFactory;

class AnswerRowsTest {
    private static final List<Shape.Column> FIELDS =
            List.of(
                    new Shape.Column("b", FieldType.BOOLEAN),
                    new Shape.Column("f", FieldType.FLOAT),
                    new Shape.Column("i", FieldType.INTEGER),
                    new Shape.Column("s", FieldType.STRING),
                    new Shape.Column("u", FieldType.UNSIGNED));

    private static final String CHUNK =
            """
            {"results":[{"statement_id":0,"series":[{"name":"m,1","tags":{"b":"x y","a":"","Z":"ü"},
            "columns":["time","b","f","i","s","u"],"values":[
            [1,true,1.5,-9007199254740993,"a\\"b",18446744073709551615],
            [2,null,null,null,null,null],
            [3,false,2,null,"",null]]}],"partial":true}]}
            """;

    private final List<String> lines = new ArrayList<>();
    private final MemoryTally tally = new MemoryTally();

    private final PointSink sink =
            new PointSink() {
                @Override
                public void take(String database, String policy, LineBuffer none) {
                    throw new AssertionError("rows are cheaper");
                }

                @Override
                public void take(String database, String policy, Rows rows) {
                    for (int row = 0; row < rows.size(); row++) {
                        ByteArrayOutputStream line = new ByteArrayOutputStream();
                        LineWriter.write(rows, row, line);
                        lines.add(line.toString(StandardCharsets.UTF_8));
                    }
                }
            };

    private long read(byte[] answer, int batchBytes) throws IOException {
        AnswerRows rows = new AnswerRows("db", "rp", sink, tally, batchBytes);
        RemoteQuestion question = new RemoteQuestion(FIELDS, "m", "");
        long series = rows.read(new ByteArrayInputStream(answer), List.of(question));
        rows.flush();
        return series;
    }

    private static byte[] packed(String json) throws IOException {
        return new ObjectMapper(new MessagePackFactory())
                .writeValueAsBytes(new ObjectMapper().readTree(json));
    }

    private static byte[] twice(byte[] chunk) {
        byte[] both = Arrays.copyOf(chunk, 2 * chunk.length);
        System.arraycopy(chunk, 0, both, chunk.length, chunk.length);
        return both;
    }

    @Test
    void chunksOfBothFormsGiveTheSameRows() throws IOException {
        String first =
                "m\\,1,Z=ü,b=x\\ y b=true,f=1.5,i=-9007199254740993i,s=\"a\\\"b\","
                        + "u=18446744073709551615u 1";
        String second = "m\\,1,Z=ü,b=x\\ y b=false,f=2.0,s=\"\" 3";
        assertThat(read(twice(CHUNK.getBytes(StandardCharsets.UTF_8)), 1 << 20)).isEqualTo(2);
        assertThat(lines).containsExactly(first, second, first, second);
        lines.clear();
        String floats = CHUNK.replace("[3,false,2,", "[3,false,2.0,");
        assertThat(read(twice(packed(floats)), 1)).isEqualTo(2);
        assertThat(lines).containsExactly(first, second, first, second);
        assertThat(tally.sorted().mapToLong(Tally.Measurement::values).sum()).isEqualTo(32);
    }

    @Test
    void integersStayIntegersWhereTheFieldIsAFloatElsewhere() throws IOException {
        read(
                packed(
                        """
                        {"results":[{"statement_id":0,"series":[{"name":"m","columns":["time","b","f"],
                        "values":[[1,null,7],[2,null,7.0]]}]}]}
                        """),
                1 << 20);
        assertThat(lines).containsExactly("m f=7i 1", "m f=7.0 2");
    }

    @Test
    void errorsAndCutAnswersAreNotTheEnd() throws IOException {
        byte[] refused = packed("{\"results\":[{\"statement_id\":0,\"error\":\"timeout\"}]}");
        assertThatThrownBy(() -> read(refused, 1)).hasMessageContaining("db.rp: timeout");
        byte[] whole = packed(CHUNK);
        assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length - 9), 1))
                .isInstanceOf(IOException.class);
    }
}
