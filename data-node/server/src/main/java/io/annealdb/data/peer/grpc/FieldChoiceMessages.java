package io.annealdb.data.peer.grpc;

import io.annealdb.points.Each;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.proto.FieldChoiceProto;
import io.annealdb.query.exec.FieldChoice;
import java.util.Set;

/** The fields that a question is about, as a message; that of all fields is empty. */
final class FieldChoiceMessages {
    private FieldChoiceMessages() {}

    static FieldChoiceProto encode(FieldChoice choice) {
        return FieldChoiceProto.newBuilder()
                .addAllNames(choice.terms().names())
                .addAllPatterns(choice.terms().patterns())
                .build();
    }

    static FieldChoice decode(FieldChoiceProto sent) {
        return FieldChoice.of(
                Set.copyOf(sent.getNamesList()),
                Each.map(sent.getPatternsList(), TextPattern::compile));
    }
}
