package io.annealdb.cli.backup;

import com.google.common.primitives.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * The last member of a JSON object, {@code ,"checksum":"<8 hex digits>"}: the CRC-32C of all bytes
 * before it. Readers that do not know it pass over it.
 */
final class JsonChecksum {
    private static final String NAME = ",\"checksum\":\"";
    private static final int ENDING_BYTES = ending(new byte[0], 0).length;

    private JsonChecksum() {}

    /**
     * @param object one with members, and nothing after its closing brace
     */
    static byte[] add(byte[] object) {
        int covered = object.length - 1;
        return Bytes.concat(Arrays.copyOf(object, covered), ending(object, covered));
    }

    static boolean isRightOrAbsent(byte[] json) {
        int covered = json.length - ENDING_BYTES;
        if (covered < 0
                || !new String(json, covered, NAME.length(), StandardCharsets.US_ASCII)
                        .equals(NAME)) {
            return true;
        }
        return Arrays.equals(json, covered, json.length, ending(json, covered), 0, ENDING_BYTES);
    }

    private static byte[] ending(byte[] json, int covered) {
        CRC32C crc = new CRC32C();
        crc.update(json, 0, covered);
        return String.format(Locale.ROOT, "%s%08x\"}", NAME, crc.getValue())
                .getBytes(StandardCharsets.US_ASCII);
    }
}
