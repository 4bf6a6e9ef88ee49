package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagValue;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.PostingsCache;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SeriesFileWriter;
import io.annealdb.storage.series.SeriesSet;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;

/** Many measurements, in a head or in a file of far-flung numbers, and what is read of them. */
abstract class ManyMetricsSets {
    static final int METRICS = 300;
    static final int PODS = 40;
    static final int IN_MEMORY = 0;

    /** Spreads the series of a file over three ranges of a join. */
    static final int WIDE = 500;

    static final Set<String> TAGS = Set.of("job", "zone", "l3", "none");

    final Map<Integer, SeriesKey> keys = new TreeMap<>();
    final MeasurementTables tables = new MeasurementTables(new PostingsCache(1 << 20));
    int keyReads;
    int passes;

    /** Names whose bytes are in another order than their texts are among them. */
    static SeriesKey key(int metric, int pod) {
        Map<String, String> tags = new HashMap<>();
        if (metric != 7) {
            tags.put("job", "j" + metric % 9);
            tags.put(
                    "zone",
                    List.of("a", "\uFF21", "\uD83D\uDE00", "b c").get(pod % (1 + metric % 4)));
            tags.put("l" + metric % 40, "v" + pod % 3);
        }
        if (metric != 7 || pod > 0) {
            tags.put("pod", "p" + pod);
        }
        String first = List.of("m", "m", "\uFF21", "\uD83D\uDE00").get(metric % 4);
        return SeriesKey.of(first + metric, tags);
    }

    /**
     * @param gap between the numbers in a file; or {@link #IN_MEMORY}
     */
    SeriesSet set(int gap) throws IOException {
        SeriesHead head = new SeriesHead(5);
        Postings postings = new Postings();
        Map<SeriesKey, Integer> sorted = new TreeMap<>();
        for (int at = 0; at < PODS * METRICS; at++) {
            SeriesKey key = key(at % METRICS, at / METRICS);
            int number = head.add(key) + at * Math.max(0, gap - 1);
            keys.put(number, key);
            sorted.put(key, number);
            postings.add(key, number);
        }
        if (gap == IN_MEMORY) {
            return counting(new HeadView(head, new Object()));
        }
        return file(sorted, postings);
    }

    SeriesSet file(Map<SeriesKey, Integer> sorted, Postings postings) throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        try (SeriesFileWriter out = new SeriesFileWriter(disk, "1.series", sorted.size())) {
            for (var each : sorted.entrySet()) {
                out.series(each.getKey().bytes(), each.getKey().bytes().length, each.getValue());
            }
            postings.writeTo(out);
            out.end();
        }
        return counting(SeriesFile.open(disk, "1.series", () -> {}));
    }

    private SeriesSet counting(SeriesSet set) {
        return counting(SeriesSet.class, set);
    }

    /** Counts the calls that read keys, and those that pass over all postings. */
    private <T> T counting(Class<T> type, T target) {
        InvocationHandler counter =
                (_, method, arguments) -> {
                    keyReads +=
                            type == SeriesSet.class && method.getName().matches("key|forEach.*")
                                    ? 1
                                    : 0;
                    passes += method.getName().equals("forEachPostings") ? 1 : 0;
                    Object result = method.invoke(target, arguments);
                    return result instanceof Names names ? counting(Names.class, names) : result;
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, counter));
    }

    RoaringBitmap random(int percent) {
        Random random = new Random(percent);
        RoaringBitmap some = new RoaringBitmap();
        keys.keySet().stream().filter(_ -> random.nextInt(100) < percent).forEach(some::add);
        some.add(Integer.MAX_VALUE); // of another set
        return some;
    }

    void forEachKey(RoaringBitmap some, Consumer<SeriesKey> each) {
        some.stream().filter(keys::containsKey).mapToObj(keys::get).forEach(each);
    }

    List<TagValue> valuesOf(RoaringBitmap some, Set<String> tags) {
        SortedSet<TagValue> values = new TreeSet<>();
        forEachKey(some, key -> TagValue.forEachOf(key, tags, values::add));
        return List.copyOf(values);
    }
}
