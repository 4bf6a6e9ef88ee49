package io.annealdb.storage.block;

import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The statistics of a file's blocks: a piece is read when it is asked for, and kept while memory
 * lasts. For any thread.
 */
final class FileStatistics {
    private final BlockFile file;
    private final BlockIndex index;
    private final StatisticsPieces pieces;
    private final AtomicReferenceArray<SoftReference<BlockStatistics>> kept;

    FileStatistics(BlockFile file, BlockIndex index, StatisticsPieces pieces) {
        this.file = file;
        this.index = index;
        this.pieces = pieces;
        this.kept = new AtomicReferenceArray<>(pieces.count());
    }

    /** The piece that has those of a block. */
    BlockStatistics around(int block) {
        int piece = pieces.pieceOf(block);
        BlockStatistics known = kept(piece);
        if (known != null) {
            return known;
        }
        return pieces.count() == 1 ? readAll() : read(piece);
    }

    private BlockStatistics kept(int piece) {
        SoftReference<BlockStatistics> reference = kept.get(piece);
        return reference == null ? null : reference.get();
    }

    /** By one thread for all who want them: an earlier release wrote tens of MB in one piece. */
    private synchronized BlockStatistics readAll() {
        BlockStatistics known = kept(0);
        return known == null ? read(0) : known;
    }

    private BlockStatistics read(int piece) {
        int first = pieces.firstBlock(piece);
        int end = piece + 1 < pieces.count() ? pieces.firstBlock(piece + 1) : index.blockCount();
        BlockStatistics read =
                file.read(
                        pieces.place(piece),
                        stored -> new BlockStatistics(index, first, end, stored.raw()));
        kept.set(piece, new SoftReference<>(read));
        return read;
    }
}
