package io.annealdb.cli.backup;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The deletes of a manifest in JSON. One delete is mostly in all shards, and may be long: it is
 * written once, in Base64, and from there on as its number among those written, from 0.
 */
final class RepeatedDeletes {
    private RepeatedDeletes() {}

    /** What this document has had so far. */
    @SuppressWarnings("unchecked") // the writer and the reader each have their own context
    private static <T> T known(DatabindContext context, Supplier<T> none) {
        if (context.getAttribute(RepeatedDeletes.class) == null) {
            context.setAttribute(RepeatedDeletes.class, none.get());
        }
        return (T) context.getAttribute(RepeatedDeletes.class);
    }

    static final class Writer extends JsonSerializer<byte[]> {
        @Override
        public void serialize(byte[] delete, JsonGenerator out, SerializerProvider context)
                throws IOException {
            Map<ByteBuffer, Integer> numbers = known(context, HashMap::new);
            Integer number = numbers.putIfAbsent(ByteBuffer.wrap(delete), numbers.size());
            if (number == null) {
                out.writeBinary(delete);
            } else {
                out.writeNumber(number);
            }
        }
    }

    static final class Reader extends JsonDeserializer<byte[]> {
        @Override
        public byte[] deserialize(JsonParser in, DeserializationContext context)
                throws IOException {
            List<byte[]> deletes = known(context, ArrayList::new);
            if (!in.hasToken(JsonToken.VALUE_NUMBER_INT)) {
                deletes.add(in.getBinaryValue());
                return deletes.getLast();
            }
            int number = in.getIntValue();
            if (number < 0 || number >= deletes.size()) {
                throw JsonMappingException.from(
                        in, "it refers to delete " + number + " of " + deletes.size());
            }
            return deletes.get(number);
        }
    }
}
