package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.testing.StepScheduler;
import io.annealdb.image.ClusterImage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewestImageTest {
    private final StepScheduler scheduler = new StepScheduler(Instant.EPOCH);
    private final List<Long> received = new ArrayList<>();

    private static ClusterImage image(long version) {
        return ClusterImage.fromProto(
                ClusterImage.EMPTY.toProto().toBuilder().setVersion(version).build());
    }

    @Test
    void aListenerThatIsBusyGetsTheNewestImageAlone() {
        NewestImage[] images = new NewestImage[1];
        images[0] =
                new NewestImage(
                        scheduler,
                        image -> {
                            received.add(image.version());
                            if (image.version() == 2) {
                                images[0].accept(image(3));
                                images[0].accept(image(4));
                            }
                        });
        images[0].accept(image(1));
        images[0].accept(image(2));
        scheduler.run();
        assertThat(received).containsExactly(2L, 4L);
    }
}
