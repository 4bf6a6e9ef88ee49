package io.annealdb.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeepRuleTest {
    private static BackupManifest backup(String begun, String part, String... missing) {
        return new BackupManifest(
                1, "c", begun, begun, new byte[0], List.of(), List.of(missing), part);
    }

    private static List<String> kept(String rule, BackupManifest... backups) {
        return new KeepRule(rule)
                .kept(List.of(backups)).stream().map(BackupManifest::name).sorted().toList();
    }

    @Test
    void theNewestOfEachPeriodStays() {
        BackupManifest[] days =
                Stream.of("2026-01-30T01", "2026-01-31T01", "2026-02-01T01", "2026-02-01T02")
                        .map(hour -> backup(hour + ":00:00Z", ""))
                        .toArray(BackupManifest[]::new);
        assertThat(kept("2d", days))
                .containsExactly("2026-01-31T01:00:00Z", "2026-02-01T02:00:00Z");
        assertThat(kept("1d,2m", days))
                .containsExactly("2026-01-31T01:00:00Z", "2026-02-01T02:00:00Z");
    }

    @Test
    void neitherAnotherTimeNorAnotherClusterTakesThePlaceOfABackup() {
        String later = "2026-02-01T06:00:00Z";
        BackupManifest ofNewCluster =
                new BackupManifest(1, "new", later, later, new byte[0], List.of(), List.of(), "");
        assertThat(
                        kept(
                                "1d",
                                backup("2026-02-01T01:00:00Z", "of some time"),
                                backup("2026-02-01T02:00:00Z", "of some time"),
                                backup("2026-02-01T03:00:00Z", "--end 2025-01-01T00:00:00Z"),
                                backup("2026-02-01T04:00:00Z", "--start 2025-01-01T00:00:00Z"),
                                backup("2026-02-01T05:00:00Z", ""),
                                ofNewCluster))
                .hasSize(6);
    }

    @Test
    void aPartOrOneWithoutAShardTakesNoPlaceOfAWholeOne() {
        assertThat(
                        kept(
                                "1d",
                                backup("2026-02-01T01:00:00Z", "", "shard 3"),
                                backup("2026-02-01T02:00:00Z", ""),
                                backup("2026-02-01T03:00:00Z", "--db plant"),
                                backup("2026-02-01T04:00:00Z", "", "shard 3")))
                .containsExactly(
                        "2026-02-01T02:00:00Z", "2026-02-01T03:00:00Z", "2026-02-01T04:00:00Z");
    }
}
