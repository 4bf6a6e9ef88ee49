package io.annealdb.storage.block;

import java.lang.ref.Reference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The statistics of a file's blocks: a piece is read when it is asked for, and goes into the {@link
 * SectionCache}. For any thread.
 */
final class FileStatistics {
    private final BlockFile file;

    private final StatisticsPieces pieces;
    private final SectionCache cache;
    private final AtomicReferenceArray<Reference<BlockStatistics>> cached;

    FileStatistics(BlockFile file, StatisticsPieces pieces, SectionCache cache) {
        this.file = file;

        this.pieces = pieces;
        this.cache = cache;
        this.cached = new AtomicReferenceArray<>(pieces.count());
    }

    /** The way of one thread through the pieces; it holds the one that it is at. */
    final class Cursor {
        private BlockStatistics current;
        private int piecesRead;

        /**
         * The piece that has a block's statistics. Null if it is not in the heap, and this cursor
         * has read as many pieces as there are: where it jumps among more than the cache holds, a
         * block is much cheaper to decode than a piece.
         */
        BlockStatistics around(int block) {
            if (current != null && current.has(block)) {
                return current;
            }
            int piece = pieces.pieceOf(block);
            current = cached(piece);
            if (current == null && piecesRead < pieces.count()) {
                piecesRead++;
                current = pieces.count() == 1 ? readAll() : read(piece);
            }
            return current;
        }
    }

    Cursor cursor() {
        return new Cursor();
    }

    /** Takes all pieces out of the cache. */
    void evict() {
        for (int piece = 0; piece < cached.length(); piece++) {
            cache.remove(cached.getAndSet(piece, null));
        }
    }

    private BlockStatistics cached(int piece) {
        Reference<BlockStatistics> reference = cached.get(piece);
        return reference == null ? null : reference.get();
    }

    /** By one thread for all who want them: an earlier release wrote tens of MB in one piece. */
    private synchronized BlockStatistics readAll() {
        BlockStatistics known = cached(0);
        return known == null ? read(0) : known;
    }

    private BlockStatistics read(int piece) {
        BlockStatistics read = decode(piece);
        cache.remove(cached.getAndSet(piece, cache.add(read, read.heapBytes())));
        return read;
    }

    /** The piece that has a block's statistics, for a single pass; null if it has more bytes. */
    BlockStatistics readUncached(int block, int bytesMax) {
        int piece = pieces.pieceOf(block);
        return pieces.place(piece).rawBytes() > bytesMax ? null : decode(piece);
    }

    private BlockStatistics decode(int piece) {
        int first = pieces.firstBlock(piece);
        int end = piece + 1 < pieces.count() ? pieces.firstBlock(piece + 1) : file.blockCount();
        return file.read(
                pieces.place(piece), stored -> new BlockStatistics(file, first, end, stored.raw()));
    }
}
