package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.exec.NamedMeasurements;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gathers measurements that one scan of each source can read. */
final class JointRead {
    /** A measurement is tried with so many of the latest joint reads: types may alternate. */
    private static final int OPEN_MAX = 8;

    private final MeasurementRead first;
    private final Set<String> names; // in order they are sorted at once
    private final Map<String, FieldType> fields;
    private long bytes;

    private JointRead(MeasurementRead first) {
        this.first = first;
        this.names = new LinkedHashSet<>(first.measurements());
        this.fields = new HashMap<>(first.found().fields());
        this.bytes = NamedMeasurements.bytes(first.measurement());
    }

    /** As {@link MeasurementRead#together}. */
    static List<MeasurementRead> of(List<MeasurementRead> reads) {
        List<JointRead> all = new ArrayList<>();
        for (MeasurementRead read : reads) {
            if (!joinsOneOf(all, read)) {
                all.add(new JointRead(read));
            }
        }
        return Each.map(all, JointRead::read);
    }

    /** Not before another read of its measurement: their order decides between equal rows. */
    private static boolean joinsOneOf(List<JointRead> all, MeasurementRead read) {
        for (JointRead joint : Iterables.limit(Lists.reverse(all), OPEN_MAX)) {
            if (joint.names.contains(read.measurement())) {
                return false;
            }
            if (joint.add(read)) {
                return true;
            }
        }
        return false;
    }

    /** False if it does not go with these. */
    private boolean add(MeasurementRead read) {
        boolean added =
                bytes < NamedMeasurements.BYTES_MAX
                        && read.found().goesWith(first.found(), fields)
                        && read.hasSourcesOf(first)
                        && names.add(read.measurement());
        if (added) {
            bytes += NamedMeasurements.bytes(read.measurement());
            fields.putAll(read.found().fields());
        }
        return added;
    }

    private MeasurementRead read() {
        return names.size() == first.measurements().size() ? first : first.widened(names, fields);
    }
}
