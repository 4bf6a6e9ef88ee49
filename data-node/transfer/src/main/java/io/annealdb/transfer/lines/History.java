package io.annealdb.transfer.lines;

import io.annealdb.proto.influx.InfluxMetaData;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Points of the past that lie somewhere, with what they need to be used. */
public interface History {
    /**
     * Databases, policies, continuous queries and users, in InfluxDB's words; empty if there is
     * none of it.
     */
    Optional<InfluxMetaData> meta() throws IOException;

    /** In the order of their numbers, which is mostly that of time. */
    List<StoredShard> shards() throws IOException;

    /** One shard, to be read when its turn comes. */
    interface StoredShard {
        String database();

        String policy();

        long number();

        /** What there is to read, packed as it may be. */
        long bytes();

        /** Whether points may come without a change of {@link #bytes}: then it is never done. */
        default boolean isWritten() {
            return false;
        }

        /**
         * Gives all points in batches.
         *
         * @param tally counts what the batches hold
         * @param batchBytes after which a batch is given to the sink, about
         * @throws IOException if the sink fails; what cannot be read is told to the observer
         */
        void read(PointSink sink, Tally tally, ReadObserver observer, int batchBytes)
                throws IOException;
    }
}
