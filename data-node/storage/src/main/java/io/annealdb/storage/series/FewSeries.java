package io.annealdb.storage.series;

import io.annealdb.points.codec.ByteWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.roaringbitmap.RoaringBitmap;

/** Copies a few series of a large file, through the heap and without reading all of it. */
public final class FewSeries {
    private FewSeries() {}

    public static void copy(SeriesFile file, RoaringBitmap some, SeriesFileWriter out)
            throws IOException {
        SortedMap<byte[], Integer> keys = new TreeMap<>(Arrays::compareUnsigned);
        SortedMap<byte[], RoaringBitmap> terms = new TreeMap<>(Arrays::compareUnsigned);
        file.forEach(
                some,
                null,
                (key, number) -> {
                    keys.put(key.bytes(), number);
                    for (byte[] term : Terms.of(key)) {
                        terms.computeIfAbsent(term, first -> new RoaringBitmap()).add(number);
                    }
                    return true;
                });
        for (Map.Entry<byte[], Integer> key : keys.entrySet()) {
            out.series(key.getKey(), key.getKey().length, key.getValue());
        }
        ByteWriter value = new ByteWriter(1 << 10);
        for (Map.Entry<byte[], RoaringBitmap> term : terms.entrySet()) {
            value.clear();
            Numbers.write(term.getValue(), value);
            out.name(term.getKey(), term.getKey().length, value.array(), 0, value.size());
        }
    }
}
