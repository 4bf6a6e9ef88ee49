package io.annealdb.storage.testing;

import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.StorageLimits;
import java.time.Duration;

/** {@link EngineOptions#small}, but for what a test sets. */
public final class TestOptions {
    private static final EngineOptions SMALL = EngineOptions.small();

    private long cacheBytesMax = SMALL.cacheBytesMax();
    private long logSegmentBytes = SMALL.logSegmentBytes();
    private int rowsPerBlock = SMALL.rowsPerBlock();
    private long seriesTableBytesMax = SMALL.seriesTableBytesMax();
    private int seriesOnHeapMax = 1_000_000;
    private int compactAtFiles = SMALL.compactAtFiles();
    private long mergeBytesMax = SMALL.mergeBytesMax();
    private long flushKeyBytesMax = SMALL.flushKeyBytesMax();
    private Duration fsyncDelay = SMALL.fsyncDelay();
    private long journalBytesMax = SMALL.journalBytesMax();
    private int openShardsMax = SMALL.openShardsMax();
    private StorageLimits limits = SMALL.limits();

    public TestOptions cacheBytesMax(long bytes) {
        cacheBytesMax = bytes;
        return this;
    }

    public TestOptions logSegmentBytes(long bytes) {
        logSegmentBytes = bytes;
        return this;
    }

    public TestOptions rowsPerBlock(int rows) {
        rowsPerBlock = rows;
        return this;
    }

    public TestOptions seriesMap(long tableBytesMax, int onHeapMax) {
        seriesTableBytesMax = tableBytesMax;
        seriesOnHeapMax = onHeapMax;
        return this;
    }

    public TestOptions compactAtFiles(int files) {
        compactAtFiles = files;
        return this;
    }

    public TestOptions mergeBytesMax(long bytes) {
        mergeBytesMax = bytes;
        return this;
    }

    public TestOptions flushKeyBytesMax(long bytes) {
        flushKeyBytesMax = bytes;
        return this;
    }

    public TestOptions fsyncDelay(Duration delay) {
        fsyncDelay = delay;
        return this;
    }

    public TestOptions manyShards(long journalBytes, int openShards) {
        journalBytesMax = journalBytes;
        openShardsMax = openShards;
        return this;
    }

    public TestOptions limits(StorageLimits others) {
        limits = others;
        return this;
    }

    public EngineOptions build() {
        return new EngineOptions(
                cacheBytesMax,
                logSegmentBytes,
                rowsPerBlock,
                seriesTableBytesMax,
                seriesOnHeapMax,
                compactAtFiles,
                mergeBytesMax,
                flushKeyBytesMax,
                fsyncDelay,
                SMALL.flushAfterIdle(),
                SMALL.coldAfter(),
                journalBytesMax,
                openShardsMax,
                limits);
    }
}
