package io.annealdb.data.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.MemoryDirectory;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordScan;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BadSectorsTest {
    private static final int PAGE = BadSectors.PAGE_BYTES;

    private final MemoryDirectory disk = new MemoryDirectory();
    private final Directory watched =
            new WatchedDirectory(faulty(Directory.class, disk), new OwnDisk(() -> Instant.EPOCH));

    /** So many reads of the second page fail. */
    private int badReads;

    private boolean writesFail;

    @BeforeEach
    void writeThreePages() throws IOException {
        byte[] ones = new byte[3 * PAGE];
        Arrays.fill(ones, (byte) 1);
        try (Directory.AppendFile file = disk.append("f")) {
            file.write(ByteBuffer.wrap(ones));
        }
    }

    private <T> T faulty(Class<T> type, Object real) {
        return Reflection.newProxy(
                type,
                (proxy, method, arguments) -> {
                    boolean bad =
                            method.getName().equals("read")
                                    && isOfSecondPage(
                                            (long) arguments[0], (ByteBuffer) arguments[1])
                                    && badReads-- > 0;
                    if (bad || writesFail && method.getName().equals("force")) {
                        throw new IOException("Input/output error");
                    }
                    try {
                        Object answer = method.invoke(real, arguments);
                        Class<?> given = method.getReturnType();
                        return given.getEnclosingClass() == Directory.class && given.isInterface()
                                ? faulty(given, answer)
                                : answer;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static boolean isOfSecondPage(long position, ByteBuffer into) {
        return position < 2 * PAGE && position + into.remaining() > PAGE;
    }

    private byte[] read(int position, int length) throws IOException {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) 7);
        ByteBuffer into = ByteBuffer.wrap(bytes);
        try (Directory.ReadFile file = watched.open("f")) {
            file.read(position, into);
        }
        assertThat(into.hasRemaining()).isFalse();
        return bytes;
    }

    @Test
    void aPageThatStaysUnreadableOnADiskThatWorksIsZeros() throws IOException {
        badReads = Integer.MAX_VALUE;
        byte[] expected = new byte[PAGE + 3];
        expected[0] = 1;
        Arrays.fill(expected, PAGE + 1, PAGE + 3, (byte) 1);

        assertThat(read(PAGE - 1, PAGE + 3)).isEqualTo(expected);
        assertThat(disk.list("")).containsExactly("f");
    }

    @Test
    void aLogWhoseEndIsUnreadableIsDamagedAndNotTorn() throws IOException {
        try (RecordFile log =
                RecordFile.create(
                        disk, "log", LogFormat.SHARD_LOG, 0, RecordFile.SyncObserver.PLAIN)) {
            log.append(RecordFile.record(1, new byte[10]));
            log.append(RecordFile.record(1, "x".repeat(PAGE).getBytes(StandardCharsets.US_ASCII)));
        }
        badReads = Integer.MAX_VALUE;
        RecordScan scan =
                RecordScan.scan(watched, "log", LogFormat.SHARD_LOG, (kind, payload, at) -> {});
        assertThat(scan.damage()).isEqualTo("log cannot be read after byte " + scan.goodEnd());
    }

    @Test
    void aReadThatFailsOnceIsAnErrorAndNoDamage() {
        badReads = 1;
        assertThatThrownBy(() -> read(PAGE, 1)).hasMessage("Input/output error");
    }

    @Test
    void soIsAnyReadOfADiskThatIsAway() {
        badReads = Integer.MAX_VALUE;
        writesFail = true;
        assertThatThrownBy(() -> read(PAGE, 1)).hasMessage("Input/output error");
    }

    @Test
    void aFileThatIsTooShortStaysSo() {
        assertThatThrownBy(() -> read(3 * PAGE, 1)).isInstanceOf(EOFException.class);
    }
}
