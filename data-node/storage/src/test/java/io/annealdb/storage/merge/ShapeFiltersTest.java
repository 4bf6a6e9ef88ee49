package io.annealdb.storage.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShapeFiltersTest {
    private static Shape.Column column(String name) {
        return new Shape.Column(name, FieldType.FLOAT);
    }

    @Test
    void passEveryShapeWithAColumnAndFewOthers() {
        Shape[] shapes = new Shape[1_000];
        for (int number = 1; number < shapes.length; number++) { // the first is not in use
            shapes[number] = new Shape(List.of(column("a" + number), column("b" + number / 2)));
        }

        IntPredicate passes =
                new ShapeFilters(shapes)
                        .mayHaveAny(new Shape.Column[] {column("a7"), column("b50")});

        assertThat(IntStream.range(0, shapes.length).filter(passes))
                .contains(7, 100, 101)
                .doesNotContain(0)
                .hasSizeLessThan(30);
    }
}
