package io.annealdb.meta.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.MetaCommand;
import io.annealdb.wire.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log alone, with snapshots after a few entries. */
class RaftLogIT {
    private static final RaftLog.Tuning SMALL =
            new RaftLog.Tuning(20, 1 << 10, Duration.ofMinutes(1));

    private static final String SNAPSHOT = "snapshot\\.\\d+_\\d+";
    private static final UUID GROUP = new UUID(1, 2);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path dir;
    private final Map<String, RaftLog> logs = new TreeMap<>();
    private final Map<String, MetricRegistry> metrics = new TreeMap<>();
    private List<RaftLog.Member> members = List.of();

    /** All at the same time: Ratis takes a second to close a log. */
    @AfterEach
    void closeAll() {
        logs.values().parallelStream().forEach(RaftLogIT::close);
    }

    private static void close(RaftLog log) {
        try {
            log.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void found(int count) throws IOException {
        found(count, SMALL);
    }

    private void found(int count, RaftLog.Tuning tuning) throws IOException {
        List<RaftLog.Member> found = new ArrayList<>();
        FreePorts ports = new FreePorts(new Random(), Set.of());
        for (int i = 1; i <= count; i++) {
            found.add(new RaftLog.Member("m" + i, "127.0.0.1:" + ports.next()));
        }
        members = found;
        for (RaftLog.Member member : members) {
            open(member.name(), tuning);
        }
    }

    private RaftLog open(String name) throws IOException {
        return open(name, SMALL);
    }

    private RaftLog open(String name, RaftLog.Tuning tuning) throws IOException {
        RaftLog.Member self =
                members.stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
        int port = Integer.parseInt(self.address().substring(self.address().indexOf(':') + 1));
        metrics.put(name, new MetricRegistry());
        RaftLog log =
                RaftLog.open(
                        name,
                        members,
                        GROUP,
                        dir.resolve(name),
                        new InetSocketAddress("127.0.0.1", port),
                        Optional.empty(),
                        tuning,
                        image -> {},
                        new OpenGate(),
                        Optional::empty,
                        metrics.get(name));
        logs.put(name, log);
        return log;
    }

    private void close(String name) throws IOException {
        logs.remove(name).close();
    }

    private RaftLog any() {
        return logs.values().iterator().next();
    }

    private void create(int from, int to) throws IOException {
        for (int i = from; i < to; i++) {
            assertThat(any().propose(createDatabase("db" + i)).getError()).isEmpty();
        }
    }

    private static MetaCommand createDatabase(String name) {
        return MetaCommand.newBuilder()
                .setCreateDatabase(CreateDatabase.newBuilder().setName(name))
                .build();
    }

    /** Files of the log and snapshots; some may go while this looks. */
    private List<String> files(String name, String pattern) {
        File log = dir.resolve(name).resolve(GROUP.toString()).toFile();
        return Stream.of("current", "sm")
                .flatMap(folder -> Stream.of(new File(log, folder).list()))
                .filter(file -> file.matches(pattern))
                .toList();
    }

    private String leader() {
        return await().atMost(PATIENCE).until(this::whoLeads, Optional::isPresent).orElseThrow();
    }

    private Optional<String> whoLeads() {
        return logs.entrySet().stream()
                .filter(entry -> entry.getValue().leads())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** New files of the log cannot be made for a while, as on a disk that is full. */
    @Test
    @Tag("long")
    void aLogThatCouldNotBeWrittenGoesOnWhenThereIsRoom() throws Exception {
        found(1, new RaftLog.Tuning(1000, 1 << 10, Duration.ofSeconds(1)));
        create(0, 3);
        Path files = dir.resolve("m1").resolve(GROUP.toString()).resolve("current");
        Path away = files.resolveSibling("away");
        Files.move(files, away);
        await().atMost(PATIENCE)
                .until(() -> {
                    try {
                        any().propose(createDatabase("refused"));
                        return false;
                    } catch (NoLeaderException e) {
                        return any().trouble().isPresent();
                    }
                });
        assertThat(any().image().databases()).hasSizeGreaterThanOrEqualTo(3);
        Files.move(away, files);
        await().atMost(PATIENCE)
                .ignoreException(NoLeaderException.class)
                .until(() -> any().propose(createDatabase("taken")).getError().isEmpty());
        assertThat(any().trouble()).isEmpty();
        assertThat(any().readLinearizable().databases().size()).isGreaterThanOrEqualTo(4);
    }

    @Test
    @Tag("long")
    void aLeaderWhoseDiskHangsLetsAnotherLead() throws Exception {
        found(3);
        create(0, 1);
        String hanging = leader();
        RaftLog other = logs.get(hanging.equals("m1") ? "m2" : "m1");

        try (HangingLogDisk disk = new HangingLogDisk(hanging, GROUP)) {
            assertThat(other.propose(createDatabase("meanwhile")).getError()).isEmpty();

            assertThat(leader()).isNotEqualTo(hanging);
            assertThatThrownBy(logs.get(hanging)::readLinearizable)
                    .hasMessageContaining("its disk has not taken an entry");
        }

        await().atMost(PATIENCE).until(() -> logs.get(hanging).trouble().isEmpty());
        assertThat(logs.get(hanging).readLinearizable().databases()).hasSize(2);
    }

    /** Its heartbeats would go on, so that nobody else is elected, and nothing be committed. */
    @Test
    @Tag("long")
    void aLeaderWhoseCommittingThreadHasDiedOpensItsLogAgain() throws Exception {
        found(3, new RaftLog.Tuning(1000, 1 << 10, Duration.ofSeconds(2)));
        String leader = leader();
        String name = leader + "@" + RaftGroupId.valueOf(GROUP) + "-LeaderStateImpl";
        Thread committing =
                Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().equals(name))
                        .findAny()
                        .orElseThrow();

        committing.interrupt(); // Ratis throws at that
        committing.join();

        await().atMost(PATIENCE)
                .ignoreException(NoLeaderException.class)
                .until(() -> any().propose(createDatabase("taken")).getError().isEmpty());
        await().atMost(PATIENCE)
                .until(() -> logs.get(leader).image().database("taken").isPresent());
    }

    @Test
    void aRestartReadsTheSnapshotAndTheLogBehindIt() throws Exception {
        found(1);
        create(0, 110);
        await().atMost(PATIENCE)
                .untilAsserted(() -> {
                    assertThat(files("m1", SNAPSHOT)).hasSizeBetween(2, 4);
                    assertThat(files("m1", "log_0-\\d+")).isEmpty(); // it is cut off
                });
        close("m1");
        RaftLog log = open("m1");
        assertThat(log.readLinearizable().databases()).hasSize(110);
        assertThat(metrics.get("m1").meter("meta.raft.applies").getCount()).isLessThan(110);
    }

    @Test
    void aMemberThatMissedTooMuchIsSentASnapshotAndGoesOn() throws Exception {
        found(3);
        create(0, 5);
        String leader = leader();
        String laggard = logs.keySet().stream().filter(n -> !n.equals(leader)).findFirst().get();
        close(laggard);
        create(5, 120);
        RaftLog back = open(laggard);
        await().atMost(PATIENCE).until(() -> back.image().databases().size() == 120);
        assertThat(metrics.get(laggard).meter("meta.raft.applies").getCount()).isLessThan(115);
        create(120, 125);
        assertThat(back.readLinearizable().databases()).hasSize(125);
        // It also stands on its own feet: with it, a majority.
        close(leader);
        create(125, 130);
        assertThat(back.readLinearizable().databases()).hasSize(130);
    }

    @Test
    void aFolderThatACrashLeftHalfMadeIsMadeAnew() throws Exception {
        Files.createDirectories(dir.resolve("m1").resolve(GROUP.toString()));
        Files.createDirectories(dir.resolve("m2").resolve(GROUP.toString()).resolve("current"));
        found(3);
        create(0, 3);
        assertThat(logs.get("m1").readLinearizable().databases()).hasSize(3);
    }

    @Test
    void anEntryThatACrashLeftTornIsCutOff() throws Exception {
        found(1);
        create(0, 6);
        Path crashed = dir.resolve("crashed");
        copy(dir.resolve("m1"), crashed); // a stop in order would take a snapshot
        close("m1");
        Files.move(dir.resolve("m1"), dir.resolve("aside"));
        Files.move(crashed, dir.resolve("m1"));
        tearTheLastEntry(dir.resolve("m1"));
        RaftLog log = open("m1");
        assertThat(log.readLinearizable().databases()).hasSizeBetween(5, 6);
        create(6, 9);
        assertThat(log.readLinearizable().database("db8")).isPresent();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(f -> !f.endsWith("in_use.lock")).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    /** As if the last block of the file had not come to the disk. */
    private static void tearTheLastEntry(Path dir) throws IOException {
        Path file;
        try (Stream<Path> files = Files.walk(dir)) {
            file =
                    files.filter(f -> f.getFileName().toString().startsWith("log_inprogress"))
                            .findFirst()
                            .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        java.util.Arrays.fill(bytes, end - 20, end, (byte) 0);
        Files.write(file, bytes);
    }

    /** On a busy machine another one may come to lead in the middle: then it begins anew. */
    @Test
    void onlyTheLeaderAppendsAsLeader() throws Exception {
        found(3);
        create(0, 1);
        await().atMost(PATIENCE)
                .ignoreException(NoLeaderException.class)
                .untilAsserted(this::assertOnlyTheLeaderAppends);
    }

    private void assertOnlyTheLeaderAppends() throws Exception {
        String leader = leader();
        int before = logs.get(leader).readLinearizable().databases().size();
        MetaCommand command = createDatabase("own" + before);
        for (Map.Entry<String, RaftLog> entry : logs.entrySet()) {
            if (!entry.getKey().equals(leader)) {
                assertThatThrownBy(() -> entry.getValue().proposeAsLeader(command))
                        .isInstanceOf(NoLeaderException.class);
            }
        }
        assertThat(logs.get(leader).readLinearizable().databases()).hasSize(before);
        assertThat(logs.get(leader).proposeAsLeader(command).getError()).isEmpty();
        assertThat(logs.get(leader).image().databases()).hasSize(before + 1);
    }

    @Test
    void withoutAMajorityNothingIsPromised() throws Exception {
        found(3, new RaftLog.Tuning(20, 1 << 10, Duration.ofSeconds(2)));
        String leader = leader();
        RaftLog alone = logs.remove(leader);
        closeAll();
        logs.clear();
        logs.put(leader, alone);
        await().atMost(PATIENCE).until(() -> !alone.leads());
        assertThatThrownBy(alone::readLinearizable)
                .isInstanceOf(NoLeaderException.class)
                .hasMessageContaining("No majority of the meta nodes m1, m2, m3");
    }

    /** As where a container has got the IP address of one that is down (rules.md O6). */
    @Test
    void aMemberAtTheAddressOfAnotherCountsOnce() throws Exception {
        RaftLog.Tuning impatient = new RaftLog.Tuning(20, 1 << 10, Duration.ofSeconds(2));
        FreePorts ports = new FreePorts(new Random(), Set.of());
        int shared = ports.next();
        List<RaftLog.Member> five = new ArrayList<>();
        for (String name : List.of("m1", "m2", "m3")) {
            five.add(new RaftLog.Member(name, "127.0.0.1:" + ports.next()));
        }
        five.add(new RaftLog.Member("m4", "127.0.0.1:" + shared));
        five.add(new RaftLog.Member("down", "localhost:" + shared));
        members = five;
        for (String name : List.of("m1", "m2", "m3")) {
            open(name, impatient);
        }
        String leader = leader();
        RaftLog fourth = open("m4", impatient);
        await().atMost(PATIENCE)
                .ignoreException(NoLeaderException.class)
                .until(() -> fourth.readLinearizable() != null);

        List<String> others =
                Stream.of("m1", "m2", "m3").filter(name -> !name.equals(leader)).toList();
        others.stream().map(logs::remove).toList().parallelStream().forEach(RaftLogIT::close);

        assertThatThrownBy(() -> logs.get(leader).propose(createDatabase("two of five")))
                .isInstanceOf(NoLeaderException.class);
    }

    @Test
    void aTakenPortIsNamed() throws Exception {
        found(1);
        String port = members.get(0).address();
        members = List.of(new RaftLog.Member("m2", port));
        assertThatThrownBy(() -> open("m2"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot listen on " + port);
    }

    @Test
    void aDamagedSnapshotIsNamedAtTheNextStart() throws Exception {
        found(1);
        create(0, 60);
        await().atMost(PATIENCE).until(() -> !files("m1", SNAPSHOT).isEmpty());
        close("m1");
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file :
                    files.filter(f -> f.getFileName().toString().matches(SNAPSHOT)).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[bytes.length / 2] ^= 1;
                Files.write(file, bytes);
            }
        }
        assertThatThrownBy(() -> open("m1"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is damaged");
    }
}
