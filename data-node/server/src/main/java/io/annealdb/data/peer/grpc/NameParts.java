package io.annealdb.data.peer.grpc;

import com.google.protobuf.ByteString;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.TagNames;
import java.util.ArrayList;
import java.util.List;

/**
 * A reply with long lists as several short ones: the keys of a million series are more than a
 * message may hold.
 */
final class NameParts {
    private final List<NamesReply> parts = new ArrayList<>();
    private final int bytesMax;
    private final boolean more;
    private NamesReply.Builder part = NamesReply.newBuilder();
    private TagNames.Builder names; // the part's entry of the current tag; null if it has none
    private long bytes;

    private NameParts(int bytesMax, boolean more) {
        this.bytesMax = bytesMax;
        this.more = more;
    }

    /**
     * @param all of series or of tags
     * @param bytesMax of a part, but for its last name
     */
    static List<NamesReply> of(NamesReply all, int bytesMax) {
        NameParts parts = new NameParts(bytesMax, all.getMore());
        for (ByteString key : all.getSeriesList()) {
            parts.part.addSeries(key);
            parts.added(key.size());
        }
        for (TagNames tag : all.getTagsList()) {
            parts.names = null;
            for (String name : tag.getNamesList()) {
                parts.of(tag).addNames(name);
                parts.added(name.length());
            }
        }
        parts.end();
        return parts.parts;
    }

    /** Where names of a tag go. Reading the entry out of the part would copy them for each one. */
    private TagNames.Builder of(TagNames tag) {
        if (names == null) {
            names = part.addTagsBuilder().setMeasurement(tag.getMeasurement()).setKey(tag.getKey());
            bytes += tag.getMeasurement().length() + tag.getKey().length();
        }
        return names;
    }

    private void added(int more) {
        bytes += more;
        if (bytes >= bytesMax) {
            end();
        }
    }

    private void end() {
        parts.add(part.setMore(more).build());
        part = NamesReply.newBuilder();
        names = null;
        bytes = 0;
    }
}
