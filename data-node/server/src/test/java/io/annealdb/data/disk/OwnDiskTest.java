package io.annealdb.data.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.MemoryDirectory;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnDiskTest {
    private long now = 50_000;
    private final OwnDisk disk = new OwnDisk(() -> Instant.ofEpochMilli(now));

    /** What operators read while the calls were under way. */
    private final List<String> troubles = new ArrayList<>();

    @Test
    void aDiskHangsIfRowsWaitForItAndNoneAreStored() {
        now += 60_000;
        assertThat(disk.hangs()).as("nobody wants anything").isFalse();
        disk.storing();
        now += 900;
        disk.storing();
        assertThat(disk.hangs()).isFalse();
        now += 900;
        assertThat(disk.hangs()).isTrue();
        assertThat(disk.trouble()).contains("has not answered for 1 s");
        disk.stored();
        assertThat(disk.hangs()).as("it is slow").isFalse();
        now += 1_100;
        assertThat(disk.hangs()).isTrue();
        disk.stored();
        assertThat(disk.hangs()).isFalse();
        assertThat(disk.trouble()).isEmpty();
    }

    @Test
    void theLongerOneCallTakesTheLessIsLeftToTheDisk() {
        try (OwnDisk.Call call = disk.call("fsync", "a")) {
            now += 4_000;
            assertThat(disk.isStalled()).isFalse();
            now += 2_000;
            assertThat(disk.isStalled()).isTrue();
            assertThat(disk.stallsRows()).as("no rows wait").isFalse();
            assertThat(disk.isUnresponsive()).isFalse();
            disk.storing();
            now += 10_000;
            assertThat(disk.stallsRows()).isTrue();
            assertThat(disk.isUnresponsive()).isTrue();
        }
        assertThat(disk.stallsRows()).as("rows wait for a flush").isFalse();
        assertThat(disk.stalledFor()).isZero();
    }

    @Test
    void aCallThatDoesNotReturnIsNamedWhateverItIs() throws IOException {
        Directory hanging = hanging(Directory.class, new MemoryDirectory());
        Directory watched = new WatchedDirectory(hanging, disk).in("hh");
        try (Directory.AppendFile file = watched.append("a")) {
            file.write(ByteBuffer.wrap(new byte[9]));
            file.force();
        }
        watched.rename("a", "b");
        try (Directory.ReadFile file = watched.open("b")) {
            file.read(0, ByteBuffer.allocate(9));
        }
        assertThat(troubles)
                .filteredOn(trouble -> !trouble.isEmpty())
                .extracting(trouble -> trouble.replaceAll(".* 6 s \\((.*)\\): .*", "$1"))
                .containsExactly(
                        "open a", "write a", "fsync a", "close a", "rename a", "open b", "read b");
        assertThat(disk.hangs()).as("all have returned").isFalse();
    }

    /** Time passes in each call, also on the files that it opens. */
    private <T> T hanging(Class<T> type, Object target) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            now += 6_000;
                            troubles.add(disk.trouble());
                            Object answer = method.invoke(target, arguments);
                            return answer == null || !method.getReturnType().isInterface()
                                    ? answer
                                    : hanging(method.getReturnType(), answer);
                        }));
    }
}
