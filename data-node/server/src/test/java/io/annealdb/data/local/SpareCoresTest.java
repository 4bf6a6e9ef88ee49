package io.annealdb.data.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class SpareCoresTest {
    @Test
    void helpersAreWithheldWhileThereAreMoreAnswersThanCores() {
        var helped = new ArrayList<String>();
        var cores = new SpareCores(Runnable::run, 2);

        cores.answerBegins();
        cores.answerBegins();
        cores.execute(() -> helped.add("two"));
        cores.answerBegins();
        cores.execute(() -> helped.add("three"));
        cores.answerEnds();
        cores.execute(() -> helped.add("two again"));

        assertThat(helped).containsExactly("two", "two again");
    }
}
