package io.annealdb.meta.client.operator;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.annealdb.points.UrlPasswords;
import io.annealdb.proto.MetaCommand;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes administrative acts in the node's log: who, from where, what, and what came of it. */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final int LENGTH_MAX = 1000;

    /** The field that no log may hold. */
    private static final String PASSWORD = "password";

    private AuditLog() {}

    /**
     * Notes one.
     *
     * @param who and from where
     * @param what without passwords
     */
    public static void note(String who, String what, String outcome) {
        LOG.info("Audit: {}: {}: {}", line(who), line(what), line(outcome));
    }

    /** The address of a caller as it stands in a record. */
    static String at(String who, String address) {
        return who + " at " + address;
    }

    /** What a call asks for, in one line without passwords. */
    public static String describe(Message message) {
        return message instanceof MetaCommand command ? command(command) : content(message);
    }

    private static String command(MetaCommand command) {
        Optional<FieldDescriptor> asked =
                command.getAllFields().keySet().stream()
                        .filter(field -> field.getRealContainingOneof() != null)
                        .findFirst();
        return asked.map(field ->
                        (field.getName() + " " + content((Message) command.getField(field)))
                                .strip())
                .orElse("nothing");
    }

    /** What is long or binary is data, and left out: an image has the hashes of passwords. */
    private static String content(Message message) {
        if (message.getSerializedSize() > LENGTH_MAX) {
            return "";
        }
        Message.Builder shown = message.toBuilder();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getName().equals(PASSWORD) || field.getType() == FieldDescriptor.Type.BYTES) {
                shown.clearField(field);
            }
        }
        String text = TextFormat.printer().emittingSingleLine(true).printToString(shown.build());
        return text.strip();
    }

    /**
     * One record is one line, whatever somebody has called a user; addresses may have passwords.
     */
    private static String line(String text) {
        String oneLine = UrlPasswords.hidden(text.replaceAll("\\p{Cntrl}", " "));
        return oneLine.length() > LENGTH_MAX ? oneLine.substring(0, LENGTH_MAX) + " …" : oneLine;
    }
}
