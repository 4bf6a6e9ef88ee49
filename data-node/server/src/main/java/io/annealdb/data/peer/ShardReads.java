package io.annealdb.data.peer;

import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import java.util.List;
import java.util.Optional;

/**
 * Reads of one shard's copy on one node, this one or another. Unless {@code asItIs}, a copy that is
 * missing, damaged or behind refuses: {@link RefusedException} here, {@link PeerException} from
 * afar. Then another owner must be asked.
 */
public interface ShardReads {
    /**
     * @param holding notified now and then, by several threads, of what the answer takes
     */
    <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding);

    /** Whatever the answer takes. */
    default <A> A ask(ShardId shard, Question<A> question, boolean asItIs) {
        return ask(shard, question, asItIs, Holding.UNBOUNDED);
    }

    /**
     * What several copies answer together.
     *
     * @param shards those that it is of, at least one
     */
    record Union<A>(List<ShardId> shards, A answer) {}

    /**
     * The names in those of some copies that are whole. The others have to be asked one by one, and
     * all of them if the result is empty.
     *
     * @param progress called as the work goes on; ends it by throwing
     */
    default <A> Optional<Union<A>> askMerged(
            List<ShardId> shards, NameQuestion<A> question, Runnable progress) {
        return Optional.empty();
    }

    ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs);
}
