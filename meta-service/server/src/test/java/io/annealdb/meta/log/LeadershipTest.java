package io.annealdb.meta.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeadershipTest {
    private final List<String> events = new ArrayList<>();

    private final class Duty implements Leadership.Listener {
        private final String name;
        private int failures;

        Duty(String name, int failures) {
            this.name = name;
            this.failures = failures;
        }

        @Override
        public void gained() {
            if (failures-- > 0) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            events.add(name + " leads");
        }

        @Override
        public void lost() {
            events.add(name + " ends");
        }
    }

    @Test
    void aDutyThatCouldNotBeginBeginsAtTheNextLook() {
        Leadership leadership = new Leadership();
        leadership.listen(new Duty("repair", 1));
        leadership.listen(new Duty("retention", 0));
        leadership.ready(() -> true);
        assertThat(events).containsExactly("retention leads");
        leadership.look();
        leadership.look();
        assertThat(events).containsExactly("retention leads", "repair ends", "repair leads");
    }
}
