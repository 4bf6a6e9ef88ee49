package io.annealdb.data.write;

import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** What the tests of {@link ShardFanOut} begin with. */
abstract class FanOutScene {
    static final Result ACKNOWLEDGED = new Result.Acknowledged(List.of());

    final WriteScene scene = new WriteScene();

    CompletableFuture<Result> write(Consistency level) {
        return scene.write(level, WriteScene.rows(2));
    }

    static Rows texts(int rows, int bytes) {
        Rows.Builder texts = Rows.builder();
        byte[] text = new byte[bytes];
        Shape shape = new Shape(List.of(new Shape.Column("text", FieldType.STRING)));
        for (int i = 0; i < rows; i++) {
            texts.row(
                    texts.series(SeriesKey.of("logs", Map.of())),
                    i,
                    texts.shape(shape),
                    texts.stamp(Stamp.NONE));
            texts.value(texts.text(text));
        }
        return texts.build();
    }
}
