package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A default method that is inherited would make EXPLAIN ANALYZE measure another way to read. */
class MeasuredCatalogTest {
    @Test
    void everyMethodOfACatalogIsPassedOn() {
        assertThat(Arrays.stream(MeasuredCatalog.class.getMethods()))
                .filteredOn(method -> method.getDeclaringClass() == ShardCatalog.class)
                .isEmpty();
    }

    @Test
    void everyMethodThatAShardOverridesIsPassedOn() throws Exception {
        for (Method method : ShardSource.class.getMethods()) {
            assertThat(isInherited(MeasuredShard.class, method))
                    .as(method.getName())
                    .isEqualTo(isInherited(FailoverShardSource.class, method));
        }
    }

    private static boolean isInherited(Class<?> type, Method method) throws Exception {
        return type.getMethod(method.getName(), method.getParameterTypes()).isDefault();
    }
}
