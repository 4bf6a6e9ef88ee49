package io.annealdb.points.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DistinctInstantsTest {
    @Test
    void noInstantComesTwiceButAClockThatIsSetIsFollowed() {
        Iterator<Instant> times = Stream.of(5, 5, 5, 9, 2).map(Instant::ofEpochSecond).iterator();
        InstantSource clock = new DistinctInstants(times::next);

        assertThat(
                        Stream.generate(clock::instant)
                                .limit(5)
                                .map(time -> time.getEpochSecond() + "+" + time.getNano()))
                .containsExactly("5+0", "5+1", "5+2", "9+0", "2+0");
    }
}
