package io.annealdb.image.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.placement.Placement.Candidate;
import io.annealdb.image.placement.Relocation.Copies;
import io.annealdb.image.placement.Relocation.Move;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RelocationTest {
    /** Nodes 1, 2 … with a zone each; owners of shards 1, 2 …. */
    private record Scene(List<String> zones, List<List<Integer>> owners, int wanted) {
        List<NodeId> nodes() {
            return IntStream.rangeClosed(1, zones.size()).mapToObj(NodeId::new).toList();
        }

        Relocation relocation(Set<Integer> notTaking) {
            Map<Integer, Integer> load = new HashMap<>();
            owners.stream().flatMap(List::stream).forEach(n -> load.merge(n, 1, Integer::sum));
            List<Candidate> candidates =
                    nodes().stream()
                            .map(node ->
                                    new Candidate(
                                            node,
                                            zones.get(node.value() - 1),
                                            load.getOrDefault(node.value(), 0)))
                            .toList();
            List<Copies> shards = new ArrayList<>();
            for (List<Integer> each : owners) {
                shards.add(
                        new Copies(
                                new ShardId(shards.size() + 1),
                                each.stream().map(NodeId::new).toList(),
                                wanted));
            }
            Set<NodeId> takers = new HashSet<>(nodes());
            notTaking.forEach(node -> takers.remove(new NodeId(node)));
            return new Relocation(candidates, takers, Set.of(), shards);
        }

        Scene after(List<Move> moves) {
            List<List<Integer>> next = new ArrayList<>(owners);
            for (Move move : moves) {
                int at = (int) move.shard().value() - 1;
                List<Integer> now = new ArrayList<>(next.get(at));
                move.from()
                        .ifPresent(from -> assertThat(now.remove((Object) from.value())).isTrue());
                assertThat(now).doesNotContain(move.to().orElseThrow().value());
                now.add(move.to().orElseThrow().value());
                next.set(at, now);
            }
            return new Scene(zones, next, wanted);
        }

        long load(int node) {
            return owners.stream().filter(each -> each.contains(node)).count();
        }

        /** How many copies share a zone with another one of their shard. */
        long crowded() {
            return owners.stream()
                    .mapToLong(each ->
                            each.size()
                                    - each.stream()
                                            .map(node -> zones.get(node - 1))
                                            .distinct()
                                            .count())
                    .sum();
        }
    }

    private static String text(Collection<Move> moves) {
        return moves.stream()
                .map(move ->
                        "%s: %s→%s"
                                .formatted(
                                        move.shard(),
                                        move.from().map(NodeId::toString).orElse(""),
                                        move.to().orElseThrow()))
                .collect(Collectors.joining(", "));
    }

    @Test
    void aNodeIsEmptiedOntoThoseWithTheMostRoomInOtherZones() {
        Scene scene =
                new Scene(
                        List.of("a", "b", "a", "b", "b"),
                        List.of(List.of(1, 2), List.of(1, 4), List.of(2, 4)),
                        2);
        assertThat(text(scene.relocation(Set.of(1)).awayFrom(new NodeId(1), Optional.empty())))
                .isEqualTo("1: 1→3, 2: 1→3");
    }

    @Test
    void aSuccessorGetsAllThatItDoesNotHold() {
        Scene scene =
                new Scene(
                        List.of("", "", "", ""),
                        List.of(List.of(1, 2), List.of(1, 3), List.of(1, 2)),
                        2);
        List<Move> moves =
                scene.relocation(Set.of(1)).awayFrom(new NodeId(1), Optional.of(new NodeId(3)));
        assertThat(text(moves)).isEqualTo("1: 1→3, 2: 1→4, 3: 1→3");
    }

    @Test
    void whatHasNowhereToGoStays() {
        Scene scene = new Scene(List.of("", ""), List.of(List.of(1, 2), List.of(1)), 2);
        assertThat(text(scene.relocation(Set.of(1)).awayFrom(new NodeId(1), Optional.empty())))
                .isEqualTo("2: 1→2");
    }

    @Test
    void lackingCopiesAreMadeAndCrowdedOnesSpread() {
        Scene scene = new Scene(List.of("a", "a", "b"), List.of(List.of(1), List.of(1, 2)), 2);
        assertThat(text(scene.relocation(Set.of()).balance())).isEqualTo("1: →3, 2: 1→3");
    }

    @Test
    void aNodeThatCannotTakeGetsNothingAndGivesNothing() {
        Scene scene =
                new Scene(List.of("", "", ""), List.of(List.of(1), List.of(1), List.of(1)), 1);
        assertThat(scene.relocation(Set.of(1)).balance()).isEmpty();
        assertThat(text(scene.relocation(Set.of(3)).balance())).isEqualTo("3: 1→2");
    }

    @Test
    void randomClustersEndBalancedWithoutCrowdingAnyZone() {
        Random random = new Random(7);
        for (int round = 0; round < 300; round++) {
            boolean zoned = round % 2 == 1;
            int nodes = 2 + random.nextInt(8);
            int copies = 1 + random.nextInt(Math.min(3, nodes));
            List<String> zones =
                    IntStream.range(0, nodes)
                            .mapToObj(n -> zoned ? "z" + random.nextInt(3) : "")
                            .toList();
            List<List<Integer>> owners =
                    IntStream.range(0, random.nextInt(60))
                            .mapToObj(shard ->
                                    random.ints(1, nodes + 1)
                                            .distinct()
                                            .limit(copies)
                                            .boxed()
                                            .toList())
                            .toList();
            Scene scene = new Scene(zones, owners, copies);
            List<Move> moves = scene.relocation(Set.of()).balance();
            assertThat(moves.stream().map(Move::shard)).doesNotHaveDuplicates();
            Scene after = scene.after(moves);
            assertThat(after.crowded()).isLessThanOrEqualTo(scene.crowded());
            for (int again = 0; again < 10 && !moves.isEmpty(); again++) {
                moves = after.relocation(Set.of()).balance();
                after = after.after(moves);
            }
            assertThat(moves).as("it comes to rest").isEmpty();
            if (!zoned) {
                Scene last = after;
                long[] loads = IntStream.rangeClosed(1, nodes).mapToLong(last::load).toArray();
                assertThat(
                                Arrays.stream(loads).max().orElseThrow()
                                        - Arrays.stream(loads).min().orElseThrow())
                        .isLessThanOrEqualTo(1);
            }
        }
    }
}
