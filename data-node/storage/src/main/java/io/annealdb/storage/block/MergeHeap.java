package io.annealdb.storage.block;

import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * How much heap a merge of files takes, about: the stamps of all of them and the footer of the new
 * file stay there until its end. Their own footers tell how much that is.
 */
public final class MergeHeap {
    /** A stamp takes some 60 bytes: in the table of its file, and in that of the new one. */
    private static final int PER_STAMP_BYTE = 10;

    /** For their order and the new index, however short their statistics are. */
    private static final int PER_SERIES = 32;

    private MergeHeap() {}

    public static long bytes(List<BlockFile> files, int rowsPerBlock) {
        long stamps = 0;
        long statistics = 0;
        long blocks = 0;
        double full = 0;
        RoaringBitmap series = new RoaringBitmap();
        boolean loaded = true;
        for (BlockFile file : files) {
            stamps += file.rawBytes(Sections.STAMPS);
            statistics += file.rawBytes(Sections.STATISTICS);
            loaded &= file.isLoaded();
        }
        if (!loaded) {
            return PER_STAMP_BYTE * stamps + statistics; // as if no block became a part of another
        }
        for (BlockFile file : files) {
            blocks += file.blockCount();
            full += (double) file.summary().rows() / rowsPerBlock;
            series.or(file.ids());
        }
        // Blocks of few rows become fewer when files are merged, but each series has one.
        double left = Math.min(blocks, series.getLongCardinality() + full);
        long footer = (long) (statistics * left / Math.max(1, blocks));
        return PER_STAMP_BYTE * stamps + Math.max(footer, PER_SERIES * series.getLongCardinality());
    }
}
