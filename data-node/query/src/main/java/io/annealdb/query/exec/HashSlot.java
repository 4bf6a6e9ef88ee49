package io.annealdb.query.exec;

import com.google.common.math.IntMath;
import java.util.List;

/**
 * The place of a shard in its group. It holds the series whose hash modulo {@code count} is {@code
 * index}, and a series has the same hash in all groups.
 */
public record HashSlot(int index, int count) {
    /** Of a shard that may hold any series. */
    public static final HashSlot ALL = new HashSlot(0, 1);

    /**
     * Into how many parts without common series some shards can be split. Groups of four and six
     * shards give two, the even and the odd hashes; groups of three and four give one.
     */
    public static int commonDivisor(List<ShardSource> shards) {
        return shards.stream().mapToInt(shard -> shard.slot().count).reduce(IntMath::gcd).orElse(1);
    }

    /**
     * The shards of the series whose hashes leave a remainder.
     *
     * @param divisor a common one of the shards
     */
    public static List<ShardSource> having(List<ShardSource> shards, int remainder, int divisor) {
        return shards.stream().filter(shard -> shard.slot().index % divisor == remainder).toList();
    }
}
