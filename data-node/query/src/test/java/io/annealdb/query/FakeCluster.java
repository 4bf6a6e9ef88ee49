package io.annealdb.query;

import io.annealdb.points.FieldValue;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.TimeRange;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.HashSlot;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.KnownNames;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Databases in memory, laid out as a cluster lays them out: groups are slices of time, and a series
 * is in one shard of a group.
 */
final class FakeCluster implements ShardCatalog, MetadataCatalog {
    private final long groupNs;
    private final int shardsPerGroup;
    private final int runLength;
    private final Map<String, Map<String, Map<Long, List<FakeShard>>>> databases = new TreeMap<>();
    private boolean elsewhere;
    private boolean onOneNode;
    private Optional<KnownNames> known = Optional.empty();
    private int roundTrips;
    private int askedByShard;
    private int fieldsAnswered;
    private int tagsAnswered;
    private boolean ignoresFieldChoices;
    private long answersLeft = Long.MAX_VALUE;

    FakeCluster(long groupNs, int shardsPerGroup, int runLength) {
        this.groupNs = groupNs;
        this.shardsPerGroup = shardsPerGroup;
        this.runLength = runLength;
    }

    /** From here on its shards count as those of other nodes. */
    FakeCluster elsewhere() {
        elsewhere = true;
        return this;
    }

    /** From here on its shards count as those of one node, which does not merge their names. */
    FakeCluster onOneNode() {
        onOneNode = true;
        return this;
    }

    @Override
    public boolean areOnOneNode(List<ShardSource> shards) {
        return onOneNode || shards.size() < 2;
    }

    /** As {@link #elsewhere}, and plans keep what shards have answered. */
    FakeCluster keepingNames(long bytesMax) {
        known = Optional.of(new KnownNames(bytesMax));
        return elsewhere();
    }

    @Override
    public Optional<KnownNames> knownNames() {
        return known;
    }

    @Override
    public void ask(List<Inquiry<?>> inquiries) {
        roundTrips++;
        for (Inquiry<?> inquiry : inquiries) {
            answer(inquiry);
        }
    }

    private <A> void answer(Inquiry<A> inquiry) {
        askedByShard += inquiry.question() instanceof Question.Merged ? 0 : inquiry.shards().size();
        for (ShardSource shard : inquiry.shards()) {
            if (answersLeft-- == 0) {
                throw QueryException.tooCostly("memory nearly full");
            }
            inquiry.each().accept(shard, answer(shard, inquiry.question()));
        }
    }

    private <A> A answer(ShardSource shard, Question<A> question) {
        A answer = shard.ask(ignoresFieldChoices ? ofAllFields(question) : question);
        if (question instanceof ColumnQuestion<A> asked) {
            if (ignoresFieldChoices) {
                answer =
                        asked.withColumns(
                                answer,
                                new ColumnQuestion.MeasurementColumns(
                                        shard.ask(new ColumnQuestion.Fields(asked.measurement())),
                                        asked.columns(answer).tags()));
            }
            tagsAnswered += asked.columns(answer).tags().size();
            fieldsAnswered += asked.columns(answer).fields().size();
        }
        return answer;
    }

    @SuppressWarnings("unchecked")
    private static <A> Question<A> ofAllFields(Question<A> question) {
        Question<A> asked =
                question instanceof Question.Merged<A> merged ? merged.names() : question;
        return asked instanceof NameQuestion.FieldsByMeasurement fields
                ? (Question<A>) new NameQuestion.FieldsByMeasurement(fields.where(), fields.range())
                : question;
    }

    /** From here on its shards answer with all fields, as those of an earlier release. */
    void ignoreFieldChoices() {
        ignoresFieldChoices = true;
    }

    /** How many tags single shards have listed. */
    int tagsAnswered() {
        return tagsAnswered;
    }

    /** How many fields single shards have listed. */
    int fieldsAnswered() {
        return fieldsAnswered;
    }

    /** One round trip costs too much, when so many more shards have answered. */
    void refuseNextAfter(int answers) {
        answersLeft = answers;
    }

    /** How many answers a node could not have merged with others. */
    int askedByShard() {
        return askedByShard;
    }

    /** How often several shards were asked at the same time. */
    int roundTrips() {
        return roundTrips;
    }

    @Override
    public boolean isElsewhere(ShardSource shard) {
        return elsewhere;
    }

    FakeCluster create(String database) {
        databases
                .computeIfAbsent(database, name -> new TreeMap<>())
                .putIfAbsent("autogen", new TreeMap<>());
        return this;
    }

    FakeCluster create(String database, String retentionPolicy) {
        create(database);
        databases.get(database).putIfAbsent(retentionPolicy, new TreeMap<>());
        return this;
    }

    /** Line protocol without escapes; times in ns. */
    FakeCluster write(String database, String... lines) {
        return writeTo(database, "autogen", lines);
    }

    FakeCluster writeTo(String database, String retentionPolicy, String... lines) {
        for (String line : lines) {
            String[] parts = line.split(" ");
            Map<String, FieldValue> fields = new TreeMap<>();
            for (String field : parts[1].split(",")) {
                int equals = field.indexOf('=');
                fields.put(field.substring(0, equals), value(field.substring(equals + 1)));
            }
            put(
                    database,
                    retentionPolicy,
                    SeriesKey.ofCanonical(parts[0]),
                    Long.parseLong(parts[2]),
                    fields);
        }
        return this;
    }

    private static FieldValue value(String text) {
        if (text.startsWith("\"")) {
            return new FieldValue.StringValue(text.substring(1, text.length() - 1));
        }
        if (text.equals("true") || text.equals("false")) {
            return new FieldValue.BooleanValue(Boolean.parseBoolean(text));
        }
        return text.endsWith("i")
                ? new FieldValue.IntegerValue(Long.parseLong(text.substring(0, text.length() - 1)))
                : new FieldValue.FloatValue(Double.parseDouble(text));
    }

    void put(
            String database,
            String retentionPolicy,
            SeriesKey series,
            long time,
            Map<String, FieldValue> fields) {
        long group = Math.floorDiv(time, groupNs);
        List<FakeShard> shards =
                policies(database, retentionPolicy)
                        .computeIfAbsent(
                                group,
                                g -> {
                                    List<FakeShard> made = new ArrayList<>();
                                    for (int i = 0; i < shardsPerGroup; i++) {
                                        made.add(
                                                new FakeShard(
                                                                g * shardsPerGroup + i,
                                                                new TimeRange(
                                                                        g * groupNs,
                                                                        (g + 1) * groupNs),
                                                                runLength)
                                                        .in(new HashSlot(i, shardsPerGroup)));
                                    }
                                    return made;
                                });
        shards.get(Math.floorMod(series.hashCode(), shardsPerGroup)).put(series, time, fields);
    }

    private Map<Long, List<FakeShard>> policies(String database, String retentionPolicy) {
        Map<String, Map<Long, List<FakeShard>>> policies = databases.get(database);
        if (policies == null) {
            throw new QueryException("database not found: " + database);
        }
        Map<Long, List<FakeShard>> groups =
                policies.get(retentionPolicy == null ? "autogen" : retentionPolicy);
        if (groups == null) {
            throw new QueryException("retention policy not found: " + retentionPolicy);
        }
        return groups;
    }

    @Override
    public List<ShardSource> open(
            String database, String retentionPolicy, long minTime, long maxTime) {
        List<ShardSource> out = new ArrayList<>();
        policies(database, retentionPolicy)
                .forEach((group, shards) -> {
                    long start = group * groupNs;
                    if (start <= maxTime && start + (groupNs - 1) >= minTime) {
                        shards.forEach(shard -> out.add(shard.open()));
                    }
                });
        return out;
    }

    boolean allClosed() {
        return shards().allMatch(FakeShard::isClosed);
    }

    /** Those that were begun, and neither read to their end nor abandoned. */
    int openScans() {
        return shards().mapToInt(FakeShard::openScans).sum();
    }

    int subqueries() {
        return peers().mapToInt(FakePeer::subqueries).sum();
    }

    /** From here on its shards have too much for a short read. */
    FakeCluster large() {
        shards().forEach(FakeShard::seemLarge);
        return this;
    }

    int totals() {
        return peers().mapToInt(FakePeer::totals).sum();
    }

    long totalsBytes() {
        return peers().mapToLong(FakePeer::sentBytes).sum();
    }

    /** Whether no shard is computing totals. */
    boolean isIdle() {
        return peers().noneMatch(FakePeer::isBusy);
    }

    FakeCluster servedIn(QueryMemory memory) {
        peers().forEach(peer -> peer.serveIn(memory));
        return this;
    }

    void ignoreQuantilePassesInOneShard() {
        peers().findFirst().orElseThrow().ignoreQuantilePasses();
    }

    int questions() {
        return shards().mapToInt(FakeShard::questions).sum();
    }

    /** Its present shards give no exact counts, so {@code max-select-series} lists all series. */
    void countInexactly() {
        shards().forEach(FakeShard::countInexactly);
    }

    long pagesBytes() {
        return shards().mapToLong(FakeShard::pagesBytes).sum();
    }

    int passes() {
        return shards().mapToInt(FakeShard::passes).sum();
    }

    int widestScan() {
        return shards().mapToInt(FakeShard::widestScan).max().orElse(0);
    }

    int scans() {
        return shards().mapToInt(FakeShard::scans).sum();
    }

    int rowsScanned() {
        return shards().mapToInt(FakeShard::rowsScanned).sum();
    }

    private Stream<FakePeer> peers() {
        return shards().map(FakeShard::peer);
    }

    private Stream<FakeShard> shards() {
        return databases.values().stream()
                .flatMap(policies -> policies.values().stream())
                .flatMap(groups -> groups.values().stream())
                .flatMap(Collection::stream);
    }

    @Override
    public List<String> databases() {
        return List.copyOf(databases.keySet());
    }

    @Override
    public List<Subscription> subscriptions(String database) {
        return database.equals("db")
                ? List.of(new Subscription("autogen", "s", "ANY", List.of("udp://h:1")))
                : List.of();
    }

    @Override
    public List<User> users() {
        return List.of(new User("root", true), new User("jdoe", false));
    }

    @Override
    public List<Grant> grants(String user) {
        if (!user.equals("jdoe")) {
            throw new QueryException("user not found");
        }
        return List.of(new Grant("db", "READ"));
    }

    @Override
    public List<Policy> policies(String database) {
        if (!databases.containsKey(database)) {
            throw new QueryException("database not found: " + database);
        }
        return databases.get(database).keySet().stream()
                .map(name -> new Policy(name, 0, groupNs, 1, name.equals("autogen")))
                .toList();
    }

    @Override
    public List<Continuous> continuousQueries(String database) {
        return List.of(new Continuous("cq", "CREATE CONTINUOUS QUERY cq ON " + database));
    }

    @Override
    public List<Group> groups() {
        List<Group> out = new ArrayList<>();
        databases.forEach((database, policies) ->
                policies.forEach((policy, groups) ->
                        groups.forEach((group, shards) ->
                                out.add(
                                        new Group(
                                                group + 1,
                                                database,
                                                policy,
                                                group * groupNs,
                                                (group + 1) * groupNs,
                                                0,
                                                shards.stream()
                                                        .map(s ->
                                                                new Shard(s.shard(), List.of("1")))
                                                        .toList())))));
        return out;
    }
}
