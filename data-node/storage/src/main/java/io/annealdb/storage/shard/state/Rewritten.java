package io.annealdb.storage.shard.state;

import java.util.List;

/** The bytes of the files that a merge has replaced, and of those that took their place. */
public record Rewritten(long bytesBefore, long bytesAfter) {
    public static Rewritten between(List<ShardFile> before, List<ShardFile> after) {
        return new Rewritten(bytesOnlyIn(before, after), bytesOnlyIn(after, before));
    }

    private static long bytesOnlyIn(List<ShardFile> some, List<ShardFile> others) {
        return some.stream()
                .filter(file -> others.stream().noneMatch(other -> other.file() == file.file()))
                .mapToLong(file -> file.file().bytes())
                .sum();
    }
}
