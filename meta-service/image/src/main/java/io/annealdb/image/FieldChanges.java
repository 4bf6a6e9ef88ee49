package io.annealdb.image;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.annealdb.proto.ImageChangeProto;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.ListChangeProto;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The fields in which two images differ, whatever they are: so that one that is new in the image
 * travels without a rule of its own. Of a list goes the stretch between the first and the last
 * element that differ.
 */
final class FieldChanges {
    private FieldChanges() {}

    static void encode(ImageProto older, ImageProto newer, ImageChangeProto.Builder out) {
        ImageProto.Builder changed = ImageProto.newBuilder();
        for (FieldDescriptor field : ImageProto.getDescriptor().getFields()) {
            Object before = older.getField(field);
            Object after = newer.getField(field);
            if (before.equals(after)) {
                continue;
            }
            if (field.isRepeated()) {
                List<?> list = (List<?>) after;
                ListChangeProto stretch =
                        stretch(field.getNumber(), (List<?>) before, list, Object::equals);
                added((List<?>) before, list, stretch)
                        .forEach(element -> changed.addRepeatedField(field, element));
                out.addLists(stretch);
            } else if (after.equals(ImageProto.getDefaultInstance().getField(field))) {
                out.addEmptied(field.getNumber());
            } else {
                changed.setField(field, after);
            }
        }
        out.setImage(changed);
    }

    /** Which elements of a list have gone, between the first and the last that differ. */
    static <T> ListChangeProto stretch(
            int field, List<? extends T> before, List<? extends T> after, BiPredicate<T, T> alike) {
        int from = 0;
        int both = Math.min(before.size(), after.size());
        while (from < both && alike.test(before.get(from), after.get(from))) {
            from++;
        }
        int tail = 0;
        while (tail < both - from
                && alike.test(
                        before.get(before.size() - 1 - tail), after.get(after.size() - 1 - tail))) {
            tail++;
        }
        return ListChangeProto.newBuilder()
                .setField(field)
                .setFrom(from)
                .setGone(before.size() - from - tail)
                .build();
    }

    /** Those that stand in the place of a stretch. */
    static <T> List<T> added(List<?> before, List<T> after, ListChangeProto stretch) {
        int tail = before.size() - stretch.getFrom() - stretch.getGone();
        return after.subList(stretch.getFrom(), after.size() - tail);
    }

    /**
     * @param others numbers of lists that are left as they are
     */
    static ImageProto apply(ImageProto older, ImageChangeProto change, Set<Integer> others) {
        ImageProto.Builder out = older.toBuilder();
        for (int number : change.getEmptiedList()) {
            FieldDescriptor field = ImageProto.getDescriptor().findFieldByNumber(number);
            if (field != null) {
                out.clearField(field);
            }
        }
        change.getImage()
                .getAllFields()
                .forEach((field, value) -> {
                    if (!field.isRepeated()) {
                        out.setField(field, value);
                    }
                });
        for (ListChangeProto list : change.getListsList()) {
            FieldDescriptor field = ImageProto.getDescriptor().findFieldByNumber(list.getField());
            // One that is unknown is of a newer version of AnnealDB.
            if (field != null && !others.contains(list.getField())) {
                apply(field, (List<?>) older.getField(field), list, change.getImage(), out);
            }
        }
        return out.build();
    }

    private static void apply(
            FieldDescriptor field,
            List<?> before,
            ListChangeProto list,
            ImageProto changed,
            ImageProto.Builder out) {
        out.clearField(field);
        before.subList(0, list.getFrom()).forEach(each -> out.addRepeatedField(field, each));
        ((List<?>) changed.getField(field)).forEach(each -> out.addRepeatedField(field, each));
        before.subList(list.getFrom() + list.getGone(), before.size())
                .forEach(each -> out.addRepeatedField(field, each));
    }
}
