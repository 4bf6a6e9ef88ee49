package io.annealdb.data.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.data.image.ClusterView;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.meta.client.account.AccessRefusedException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecondLookTest {
    private int asked;
    private boolean metaIsAway;
    private Instant now = Instant.EPOCH;

    private final SecondLook look =
            new SecondLook(
                    new ClusterView() {
                        @Override
                        public ClusterImage image() {
                            return ClusterImage.EMPTY;
                        }

                        @Override
                        public ClusterImage linearizable() throws MetaUnavailableException {
                            asked++;
                            if (metaIsAway) {
                                throw new MetaUnavailableException("meta is away");
                            }
                            return ClusterImage.EMPTY;
                        }

                        @Override
                        public Optional<DatabaseInfo> database(String name) {
                            return Optional.empty();
                        }
                    },
                    () -> now,
                    SecondLook.QUESTIONS_A_SECOND_MAX);

    @Test
    void refusalsDoNotKeepMetaBusy() {
        for (int i = 0; i < 1_000; i++) {
            look.image();
        }
        assertThat(asked).isEqualTo(SecondLook.QUESTIONS_A_SECOND_MAX);
        now = now.plusSeconds(1);
        look.image();
        assertThat(asked).isEqualTo(SecondLook.QUESTIONS_A_SECOND_MAX + 1);
    }

    @Test
    void whileMetaIsAwayNobodyIsRefusedForGood() {
        metaIsAway = true;
        for (int i = 0; i < 1_000; i++) {
            assertThatThrownBy(look::image)
                    .isInstanceOfSatisfying(
                            AccessRefusedException.class,
                            e ->
                                    assertThat(e.reason())
                                            .isEqualTo(AccessRefusedException.Reason.CANNOT_TELL))
                    .hasMessage("meta is away");
        }
        metaIsAway = false;
        now = now.plusSeconds(1);
        assertThat(look.image()).isNotNull();
    }
}
