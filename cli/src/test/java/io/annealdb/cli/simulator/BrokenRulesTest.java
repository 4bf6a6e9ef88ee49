package io.annealdb.cli.simulator;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulator is worth something only if it notices when a rule does not hold: each rule that can
 * be switched off at a seam is, and some seed below 500 must notice.
 */
@Tag("long")
class BrokenRulesTest {
    private static final int SEEDS = 500;

    /**
     * The first seed that notices, where it is not one of the first few: a build need not play
     * those before it. To be found anew when stories change; too high a seed costs nothing but
     * time.
     */
    private static final Map<Sabotage, Long> FIRST =
            Map.ofEntries(
                    entry(BrokenSettling.R4_WHOEVER_HEARS_OF_A_CERTIFICATE_ADOPTS_IT, 209L),
                    entry(BrokenOwners.O3_NOBODY_KNOWS_THAT_HE_IS_BEHIND, 24L),
                    entry(BrokenStamps.S3_NO_OWNER_SAYS_SHADOWED, 161L),
                    entry(BrokenDeletes.D2_NOTHING_IS_KEPT_FOR_NEW_SHARDS, 40L),
                    entry(BrokenSettling.R2_OLD_HINTS_ARE_STORED, 212L),
                    entry(BrokenSettling.R5_A_RESET_DROPS_NOTHING, 217L),
                    entry(BrokenOwners.O1_A_NEW_OWNER_SERVES_AT_ONCE, 92L),
                    entry(BrokenOwners.O2_MISSING_IS_READ_AS_EMPTY, 44L),
                    entry(BrokenDeletes.D1_A_DELETE_HIDES_ONLY_WHAT_IS_THERE, 24L),
                    entry(BrokenDeletes.D2_HINTS_CARRY_NO_DELETES, 24L),
                    entry(BrokenDisks.HINTS_ARE_NOT_FORCED, 44L),
                    entry(BrokenDrops.D4_WHAT_CAN_COME_BACK_IS_REMOVED, 8L),
                    entry(BrokenMetadata.DATA_NODES_DO_NOT_SAY_WHAT_THEY_KNOW, 5L),
                    entry(BrokenSettling.R2_NOTHING_FRESH_IS_BARRED, 58L),
                    entry(BrokenDeletes.D2_HOPS_CARRY_NO_DELETES, 4L),
                    entry(BrokenOwners.THE_SCRUB_READS_NOTHING, 4L),
                    entry(BrokenDisks.DELETES_ARE_NOT_FORCED, 4L));

    static Stream<Sabotage> rules() {
        return Stream.<Sabotage[]>of(
                        BrokenStamps.values(),
                        BrokenDeletes.values(),
                        BrokenDrops.values(),
                        BrokenMetadata.values(),
                        BrokenOwners.values(),
                        BrokenSettling.values(),
                        BrokenDisks.values())
                .flatMap(Arrays::stream);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void aBrokenRuleIsNoticed(Sabotage rule) {
        assertThat(firstThatNotices(rule)).isPresent();
    }

    private static OptionalLong firstThatNotices(Sabotage rule) {
        return LongStream.rangeClosed(FIRST.getOrDefault(rule, 1L), SEEDS)
                .filter(seed -> notices(rule, seed))
                .findFirst();
    }

    private static boolean notices(Sabotage rule, long seed) {
        try {
            Story.play(seed, rule);
            return false;
        } catch (AssertionError e) {
            return e.getCause() instanceof BrokenInvariant && holdsOtherwise(rule.plot(), seed);
        }
    }

    /** A story that fails anyway has noticed nothing. */
    private static boolean holdsOtherwise(Optional<Plot> plot, long seed) {
        try {
            Story.play(seed, Sabotage.none(plot));
            return true;
        } catch (AssertionError e) {
            return false;
        }
    }
}
