package io.annealdb.storage.block;

import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.merge.GridSum;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads a whole block file again:
 *
 * <pre>
 *   header, tail, sections ─▶ checksums, and as they were when the file was opened
 *   each block             ─▶ checksum, decoded, its values summed
 *   at the end             ─▶ the sums are those of the footer
 * </pre>
 *
 * The sums find what checksums cannot: a footer that does not belong to its blocks. The file is
 * pinned by whoever scrubs it. For one thread.
 */
public final class BlockFileScrub {
    private final BlockFile file;
    private final BlockReader reader;
    private final GridSum sum;
    private boolean sameGrid; // not once a block was passed over
    private final DigestGrid grid = new DigestGrid();
    private final BlockRows rows = new BlockRows();
    private SeriesCursor series; // null until the footer was read
    private SeriesHash seriesHash;
    private int blocksOfSeries;
    private int block;

    public BlockFileScrub(BlockFile file, GridGeometry geometry) {
        this.file = file;
        this.reader = new BlockReader(file, false, ColumnArrays.usedAgain());
        this.sum = new GridSum(geometry);
        this.sameGrid = file.summary().geometry() == FileSummary.geometryCheck(geometry);
    }

    /**
     * Reads on, about {@code bytesMax} bytes, or the whole footer.
     *
     * @return bytes read; 0 once all was read and found good
     * @throws DamagedException if something is not good; the file's observer was told
     * @throws UncheckedIOException if the file is gone, or the disk refuses: that says nothing of
     *     the file
     */
    public long step(long bytesMax) {
        try {
            if (series == null) {
                return footer();
            }
            long read = 0;
            while (read < bytesMax && block < file.blockCount()) {
                read += nextBlock();
            }
            if (read == 0) {
                compareSums();
            }
            return read;
        } catch (MalformedException e) {
            throw file.damaged(e.getMessage());
        }
    }

    /**
     * Goes on behind the block at which a step failed; the sums are not compared any more.
     *
     * @param why the step failed
     * @return empty if it was no block that failed
     */
    public Optional<BadBlock> passOver(DamagedException why) {
        if (series == null || block >= file.blockCount()) {
            return Optional.empty();
        }
        BadBlock bad =
                new BadBlock(
                        block,
                        reader.index().offset(block),
                        reader.index().bytes(block),
                        series.key(),
                        reader.index().rows(block),
                        reader.index().minTime(block),
                        reader.index().maxTime(block),
                        reason(why));
        blocksOfSeries--;
        block++;
        sameGrid = false;
        return Optional.of(bad);
    }

    /** Without the names of file and block, which stand beside it. */
    private String reason(DamagedException why) {
        return why.getMessage()
                .replace(file.path() + ": ", "")
                .replaceFirst("^block " + block + ":? ", "");
    }

    /** Blocks read so far. */
    public int blocks() {
        return block;
    }

    private long footer() {
        long bytes = file.checkFooter();
        series = file.read(Sections.SERIES, SeriesCursor::new);
        return bytes;
    }

    private long nextBlock() {
        while (blocksOfSeries == 0) {
            if (!series.next()) {
                throw new MalformedException("blocks of series do not add up");
            }
            seriesHash = sum.hash().series(series.key());
            blocksOfSeries = series.blocks();
        }
        rows.read(reader, block, piece -> sum.add(grid, seriesHash, piece));
        blocksOfSeries--;
        return reader.index().bytes(block++);
    }

    private void compareSums() {
        if (sameGrid && !Arrays.equals(grid.encode(), file.digest().encode())) {
            throw file.damaged("the sums of its footer are not those of its values");
        }
    }
}
