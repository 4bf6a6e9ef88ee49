package io.annealdb.image;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.annealdb.proto.ImageChangeProto;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.ListChangeProto;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A list of the image that grows with the number of tenants. It travels as {@link FieldChanges}
 * sends lists, but only the elements that differ are encoded and decoded: the others stay the same
 * objects from image to image.
 *
 * @param number of its field in the message
 */
record LongList<T, P>(
        int number, Class<P> message, Function<T, P> encoder, Function<P, T> decoder) {

    void encode(List<T> before, List<T> after, ImageChangeProto.Builder out) {
        if (before == after) {
            return;
        }
        ListChangeProto stretch = FieldChanges.stretch(number, before, after, this::areAlike);
        List<T> added = FieldChanges.added(before, after, stretch);
        if (stretch.getGone() > 0 || !added.isEmpty()) {
            added.forEach(
                    each -> out.getImageBuilder().addRepeatedField(field(), encoder.apply(each)));
            out.addLists(stretch);
        }
    }

    private boolean areAlike(T one, T other) {
        return one == other || encoder.apply(one).equals(encoder.apply(other));
    }

    /** The same list, if the change does not concern it. */
    List<T> apply(List<T> before, ImageChangeProto change) {
        for (ListChangeProto list : change.getListsList()) {
            if (list.getField() == number) {
                List<T> after = new ArrayList<>(before.subList(0, list.getFrom()));
                for (Object element : (List<?>) change.getImage().getField(field())) {
                    after.add(decoder.apply(message.cast(element)));
                }
                after.addAll(before.subList(list.getFrom() + list.getGone(), before.size()));
                return after;
            }
        }
        return before;
    }

    private FieldDescriptor field() {
        return ImageProto.getDescriptor().findFieldByNumber(number);
    }
}
