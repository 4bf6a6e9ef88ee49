package io.annealdb.data.account;

import io.annealdb.data.image.ClusterView;
import io.annealdb.image.ClusterImage;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.meta.client.account.AccessRefusedException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/**
 * The image by which somebody is turned away: the newest one, from meta, since a refusal is for
 * good and clients drop what was refused. Beyond some questions a second, so that those who may not
 * cannot keep meta busy, the image that this node has must do. Any thread may use it.
 */
final class SecondLook {
    static final int QUESTIONS_A_SECOND_MAX = 20;

    private final ClusterView cluster;
    private final InstantSource clock;
    private final int questionsASecondMax;
    private Instant second = Instant.MIN;
    private int asked; // in that second
    private volatile String metaTrouble = "";

    SecondLook(ClusterView cluster, InstantSource clock, int questionsASecondMax) {
        this.questionsASecondMax = questionsASecondMax;
        this.cluster = cluster;
        this.clock = clock;
    }

    /**
     * @throws AccessRefusedException if meta is away: the same request may succeed later
     */
    ClusterImage image() {
        if (mayAsk()) {
            try {
                cluster.linearizable();
                metaTrouble = "";
            } catch (MetaUnavailableException e) {
                metaTrouble = e.getMessage();
            }
        }
        if (!metaTrouble.isEmpty()) {
            throw AccessRefusedException.cannotTell(metaTrouble);
        }
        return cluster.image();
    }

    private synchronized boolean mayAsk() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        if (!now.equals(second)) {
            second = now;
            asked = 0;
        }
        return asked++ < questionsASecondMax;
    }
}
