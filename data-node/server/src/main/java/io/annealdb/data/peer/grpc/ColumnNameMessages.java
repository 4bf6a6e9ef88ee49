package io.annealdb.data.peer.grpc;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.proto.FieldTypes;
import io.annealdb.proto.MeasurementFields;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.TagNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The fields and tag keys of measurements, in messages. Most measurements have those of the one
 * before, and share its objects.
 */
final class ColumnNameMessages {
    private ColumnNameMessages() {}

    static void encodeTags(SortedMap<String, SortedSet<String>> all, NamesReply.Builder out) {
        all.forEach((measurement, tags) ->
                out.addTags(TagNames.newBuilder().setMeasurement(measurement).addAllNames(tags)));
    }

    static SortedMap<String, SortedSet<String>> tags(NamesReply reply) {
        List<Map.Entry<String, SortedSet<String>>> all = new ArrayList<>();
        List<String> sent = List.of();
        SortedSet<String> tags = ImmutableSortedSet.of();
        for (TagNames each : reply.getTagsList()) {
            if (!sent.equals(each.getNamesList())) {
                sent = each.getNamesList();
                tags = ImmutableSortedSet.copyOf(sent);
            }
            all.add(Map.entry(each.getMeasurement(), tags));
        }
        return ImmutableSortedMap.copyOf(all);
    }

    /** Of all measurements together. */
    static SortedSet<String> allTags(NamesReply reply) {
        SortedSet<String> all = new TreeSet<>();
        reply.getTagsList().forEach(each -> all.addAll(each.getNamesList()));
        return all;
    }

    static void encodeFields(
            SortedMap<String, Map<String, Set<FieldType>>> all, NamesReply.Builder out) {
        Map<String, Set<FieldType>> fields = Map.of();
        List<FieldTypes> sent = List.of();
        for (Map.Entry<String, Map<String, Set<FieldType>>> each : all.entrySet()) {
            if (each.getValue() != fields) {
                fields = each.getValue();
                sent = encode(fields);
            }
            out.addFieldsByMeasurement(
                    MeasurementFields.newBuilder()
                            .setMeasurement(each.getKey())
                            .addAllFields(sent));
        }
    }

    static SortedMap<String, Map<String, Set<FieldType>>> fields(NamesReply reply) {
        List<Map.Entry<String, Map<String, Set<FieldType>>>> all = new ArrayList<>();
        List<FieldTypes> sent = List.of();
        Map<String, Set<FieldType>> fields = Map.of();
        for (MeasurementFields each : reply.getFieldsByMeasurementList()) {
            if (!sent.equals(each.getFieldsList())) {
                sent = each.getFieldsList();
                fields = Collections.unmodifiableMap(decode(sent));
            }
            all.add(Map.entry(each.getMeasurement(), fields));
        }
        return ImmutableSortedMap.copyOf(all);
    }

    static List<FieldTypes> encode(Map<String, Set<FieldType>> fields) {
        List<FieldTypes> out = new ArrayList<>();
        fields.forEach((name, types) ->
                out.add(
                        FieldTypes.newBuilder()
                                .setName(name)
                                .addAllTypeCodes(Each.map(types, FieldType::code))
                                .build()));
        return out;
    }

    static Map<String, Set<FieldType>> decode(List<FieldTypes> sent) {
        Map<String, Set<FieldType>> fields = new LinkedHashMap<>();
        for (FieldTypes field : sent) {
            Set<FieldType> types = Set.of();
            for (int code : field.getTypeCodesList()) {
                types = FieldType.ofCode(code).and(types);
            }
            fields.put(field.getName(), types);
        }
        return fields;
    }
}
