package io.annealdb.storage.shard.state;

import com.google.common.base.Suppliers;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.hash.Hashing;
import io.annealdb.points.Delete;
import io.annealdb.points.codec.DeleteCodec;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * A delete that all shards of the process have in common: one that names thousands of hosts takes a
 * megabyte, and goes to years of shards. It is garbage once no open shard has it. For any thread.
 */
final class SharedDelete {
    private static final Interner<SharedDelete> IN_USE = Interners.newWeakInterner();

    private final byte[] encoded;
    private final int hash;
    private final Supplier<Delete> decoded;

    private SharedDelete(byte[] encoded) {
        this.encoded = encoded;
        this.hash = Hashing.crc32c().hashBytes(encoded).asInt();
        this.decoded = Suppliers.memoize(() -> DeleteCodec.decode(encoded, 0, encoded.length));
    }

    /**
     * @param encoded not to be changed from here on
     */
    static SharedDelete of(byte[] encoded) {
        return IN_USE.intern(new SharedDelete(encoded));
    }

    /** Not to be changed. */
    byte[] encoded() {
        return encoded;
    }

    /**
     * @throws io.annealdb.points.codec.MalformedException if the bytes are none
     */
    Delete delete() {
        return decoded.get();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SharedDelete that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
