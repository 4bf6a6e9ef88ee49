package io.annealdb.data.report;

import static io.annealdb.data.report.NodeReport.LEADERLESS;

import io.annealdb.image.repair.RepairConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds in reports what an operator should do something about. */
final class Problems {
    private static final int NAMED_MAX = 8;
    private static final String MISSING = "missing";
    private static final String DAMAGED = "damaged";
    private static final String SILENT =
            "does not answer: it has ended, hangs, or is cut off."
                    + " Look at its log, and start it again on its machine";

    private Problems() {}

    static List<Problem> of(
            StatusReport status,
            List<ClusterReport.Shard> shards,
            List<HintsReport.Queue> hints,
            List<DebtsReport.Debt> debts,
            RepairConfig background) {
        List<Problem> found = new ArrayList<>();
        meta(status, background, found);
        status.metaNodes().forEach(node -> metaNode(node, status, found));
        status.nodes().forEach(node -> node(node, found));
        shards(shards, found);
        withoutLivingOwner(shards, status).ifPresent(found::add);
        if (!status.boundsMissed().isEmpty()) {
            found.add(
                    Problem.bad(
                            first(status.boundsMissed()) + " should be equal by now",
                            "anneal repair list"));
        }
        Set<String> alive =
                status.nodes().stream()
                        .filter(node -> node.state().equals("alive"))
                        .map(NodeReport::name)
                        .collect(Collectors.toSet());
        hints.stream()
                .filter(queue -> queue.state().equals("blocked") && alive.contains(queue.forNode()))
                .map(queue ->
                        Problem.warn(
                                "Hints on "
                                        + queue.on()
                                        + " for "
                                        + queue.forNode()
                                        + " cannot be delivered",
                                "anneal hints"))
                .forEach(found::add);
        if (!debts.isEmpty()) {
            found.add(
                    Problem.warn(
                            "Writes have missed an owner for good ("
                                    + debts.size()
                                    + " debts); a repair pays them",
                            repair(debts.stream().map(DebtsReport.Debt::shard))));
        }
        Stream.ofNullable(status.warning())
                .map(Advice::parse)
                .map(Problem::warn)
                .forEach(found::add);
        Stream.ofNullable(status.open())
                .map(open -> Problem.warn("Open " + open.text(), null))
                .forEach(found::add);
        found.sort(Comparator.comparing(problem -> !problem.isBad()));
        return List.copyOf(found);
    }

    private static void meta(StatusReport status, RepairConfig background, List<Problem> found) {
        if (status.meta().leader() == null) {
            if (status.metaNodes().stream().anyMatch(Problems::works)) {
                return; // nobody has asked for the leader
            }
            found.add(
                    Problem.bad(
                            "No meta leader is known: nothing can be created or repaired until most"
                                    + " meta nodes run",
                            "anneal nodes"));
        } else if (status.meta().doubt() != null) {
            found.add(Problem.bad(Advice.parse(status.meta().doubt())));
        } else if (status.lossHealedWithinSeconds() == null) {
            found.add(
                    background.enabled()
                            ? Problem.warn(
                                    "Background repair waits for its window of the day",
                                    "anneal repair config")
                            : Problem.warn(
                                    "Background repair is switched off",
                                    "anneal repair config --enabled true"));
        }
    }

    private static boolean works(NodeReport node) {
        return node.state().equals("alive") && node.trouble() == null;
    }

    private static void metaNode(NodeReport node, StatusReport status, List<Problem> found) {
        if (node.state().equals("dead")) {
            found.add(
                    Problem.bad(
                            node.name()
                                    + ", a meta node, "
                                    + SILENT
                                    + (isLastThatMayFail(status)
                                            ? ". One more, and nothing can be created or repaired"
                                            : "")
                                    + ". Only if its machine is lost for good: anneal meta remove "
                                    + node.name(),
                            "systemctl restart anneal-meta"));
        } else if (node.trouble() != null
                && !(status.meta().leader() == null && node.trouble().equals(LEADERLESS))) {
            found.add(Problem.bad(named(node)));
        }
    }

    private static boolean isLastThatMayFail(StatusReport status) {
        long living =
                status.metaNodes().stream().filter(node -> !node.state().equals("dead")).count();
        return living == status.metaNodes().size() / 2 + 1;
    }

    private static Advice named(NodeReport node) {
        Advice trouble = Advice.parse(node.trouble());
        return new Advice(node.name() + ": " + trouble.text(), trouble.command());
    }

    private static void node(NodeReport node, List<Problem> found) {
        if (node.state().equals("dead")) {
            found.add(
                    Problem.bad(
                            node.name() + " " + SILENT + "; what it misses waits for it",
                            "systemctl restart anneal-data"));
        } else if (node.state().equals("suspect")) {
            found.add(Problem.warn(node.name() + " has been silent for a while", "anneal nodes"));
        } else if (node.version() == null) {
            found.add(
                    Problem.warn(
                            node.name()
                                    + " gives no status at "
                                    + node.rpc()
                                    + ": it has just ended, hangs, or that port is closed",
                            "journalctl -u anneal-data"));
        }
        if (node.trouble() != null) {
            found.add(Problem.bad(named(node)));
        }
    }

    private static void shards(List<ClusterReport.Shard> shards, List<Problem> found) {
        List<Long> lost = ids(shards, Problems::hasNoWholeCopy);
        if (!lost.isEmpty()) {
            found.add(noWholeCopy(lost));
        }
        copies(shards, MISSING, " lost copies of ", ": look at what happened to the data folder")
                .ifPresent(found::add);
        copies(shards, DAMAGED, " damaged files of ", ": the log names them; look at the disk")
                .ifPresent(found::add);
        Predicate<ClusterReport.Shard> isDiverged = shard -> shard.health().equals("diverged");
        List<Long> diverged = ids(shards, isDiverged);
        if (!diverged.isEmpty()) {
            found.add(
                    Problem.warn(
                            "Owners differ in "
                                    + named(diverged)
                                    + odd(
                                            subject(
                                                    shards,
                                                    isDiverged,
                                                    Problems::odd,
                                                    " holds",
                                                    " hold")),
                            repair(diverged.stream())));
        }
        List<Long> few = ids(shards, ClusterReport.Shard::underReplicated);
        if (!few.isEmpty()) {
            found.add(
                    Problem.warn(
                            "Fewer owners than the policy wants: " + named(few),
                            "anneal rebalance"));
        }
    }

    private static Optional<Problem> withoutLivingOwner(
            List<ClusterReport.Shard> shards, StatusReport status) {
        Set<String> dead =
                status.nodes().stream()
                        .filter(node -> node.state().equals("dead") && node.version() == null)
                        .map(NodeReport::name)
                        .collect(Collectors.toSet());
        List<Long> ids =
                ids(
                        shards,
                        shard ->
                                shard.shard().owners().stream()
                                        .allMatch(copy -> dead.contains(copy.node())));
        return ids.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Problem.bad(
                                "No owner of "
                                        + named(ids)
                                        + " answers: queries are incomplete until one is back",
                                "anneal shards"));
    }

    /** An owner that is away may have a whole one. */
    private static boolean hasNoWholeCopy(ClusterReport.Shard shard) {
        return shard.health().equals(MISSING)
                && shard.shard().owners().stream()
                        .allMatch(copy -> Set.of(MISSING, DAMAGED).contains(copy.state()));
    }

    /**
     * The loss is accepted shard by shard: for all at once it would take in those that are away.
     */
    private static Problem noWholeCopy(List<Long> ids) {
        return Problem.bad(
                "No owner has a whole copy of "
                        + named(ids)
                        + ", so points may be lost. Put back a data folder that has one. Only if"
                        + " there is none: anneal repair start --shard "
                        + ids.get(0)
                        + " --accept-loss serves what is left, and anneal restore adds what a"
                        + " backup has",
                "anneal shards");
    }

    /** Names the owners whose copies are in a state and can be repaired, and the shards. */
    private static Optional<Problem> copies(
            List<ClusterReport.Shard> shards, String state, String what, String advice) {
        Function<ClusterReport.Shard, Stream<String>> owners =
                shard ->
                        shard.shard().owners().stream()
                                .filter(copy -> copy.state().equals(state))
                                .map(ShardsReport.OwnerCopy::node);
        Predicate<ClusterReport.Shard> concerned =
                shard ->
                        shard.health().equals(MISSING)
                                && !hasNoWholeCopy(shard)
                                && owners.apply(shard).findAny().isPresent();
        List<Long> ids = ids(shards, concerned);
        return ids.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Problem.bad(
                                subject(shards, concerned, owners, " has", " have")
                                        + what
                                        + named(ids)
                                        + advice,
                                repair(ids.stream())));
    }

    /** The owners that hold something else than most; none where no content is that of most. */
    private static Stream<String> odd(ClusterReport.Shard shard) {
        List<ShardsReport.OwnerCopy> copies = shard.shard().owners();
        Map<String, Long> holders =
                copies.stream()
                        .collect(
                                Collectors.groupingBy(
                                        ShardsReport.OwnerCopy::root, Collectors.counting()));
        return holders.values().stream().noneMatch(count -> count * 2 > copies.size())
                ? Stream.empty()
                : copies.stream()
                        .filter(copy -> holders.get(copy.root()) * 2 <= copies.size())
                        .map(ShardsReport.OwnerCopy::node);
    }

    private static String odd(String subject) {
        return subject.isEmpty() ? "" : ": " + subject + " something else than most";
    }

    /** The nodes that stand out in some shards, and a verb; "" if none does. */
    private static String subject(
            List<ClusterReport.Shard> shards,
            Predicate<ClusterReport.Shard> concerned,
            Function<ClusterReport.Shard, Stream<String>> standOut,
            String singular,
            String plural) {
        List<String> names =
                shards.stream().filter(concerned).flatMap(standOut).distinct().sorted().toList();
        return names.isEmpty()
                ? ""
                : names.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                        + (names.size() > NAMED_MAX ? " and others" : "")
                        + (names.size() == 1 ? singular : plural);
    }

    private static List<Long> ids(
            List<ClusterReport.Shard> shards, Predicate<ClusterReport.Shard> wanted) {
        return shards.stream().filter(wanted).map(each -> each.shard().id()).toList();
    }

    /**
     * One shard by its number; several by a job for all, which passes over those that are equal.
     */
    private static String repair(Stream<Long> shards) {
        List<Long> distinct = shards.distinct().limit(2).toList();
        return "anneal repair start"
                + (distinct.size() == 1 ? " --shard " + distinct.get(0) : "")
                + " --wait";
    }

    private static String named(List<Long> ids) {
        return (ids.size() == 1 ? "shard " : "shards ") + first(ids);
    }

    private static String first(List<?> all) {
        int more = all.size() - NAMED_MAX;
        return all.stream().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
