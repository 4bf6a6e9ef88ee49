package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.DigestGrid;
import io.annealdb.storage.shard.state.ShardFile;
import java.util.List;

/**
 * The sums of a shard as it was closed, where they took much reading. Deletes cannot be purged
 * while an owner is away; without these sums each opening would read again all that any of them
 * reaches.
 *
 * @param grid not to be changed
 * @param files the names of the files that it is of
 * @param deletes how many of the first of the log it has counted
 */
public record RestingSums(DigestGrid grid, List<String> files, int deletes) {
    static List<String> namesOf(List<ShardFile> files) {
        return files.stream().map(file -> file.entry().name()).sorted().toList();
    }
}
