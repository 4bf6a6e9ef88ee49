package io.annealdb.data.http.prometheus;

import com.google.protobuf.CodedOutputStream;
import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.annealdb.data.http.answer.DocumentBytes;
import java.io.IOException;
import java.io.OutputStream;

/** Snappy's block format: the length, then all bytes in one piece. */
final class SnappyBlock {
    private SnappyBlock() {}

    /**
     * @param bytesMax of what is unpacked
     * @throws MalformedMessageException if it is no such block
     * @throws MessageTooLargeException before anything is unpacked
     */
    static byte[] unpack(byte[] packed, int length, int bytesMax) {
        try {
            int unpacked = new SnappyJavaDecompressor().getUncompressedLength(packed, 0);
            if (unpacked > bytesMax) {
                throw new MessageTooLargeException();
            }
            byte[] out = new byte[unpacked];
            int written =
                    new SnappyJavaDecompressor().decompress(packed, 0, length, out, 0, unpacked);
            if (written == unpacked) {
                return out;
            }
        } catch (MalformedInputException | IndexOutOfBoundsException e) {
            // said below
        }
        throw new MalformedMessageException("snappy: corrupt input");
    }

    /**
     * Packs a page at a time. A block is a length and elements that refer to what precedes them, so
     * the elements of several blocks make one.
     */
    static void pack(DocumentBytes message, OutputStream out) throws IOException {
        SnappyJavaCompressor compressor = new SnappyJavaCompressor();
        int largest = Math.min(message.size(), DocumentBytes.PAGE_BYTES);
        byte[] packed = new byte[compressor.maxCompressedLength(largest)];
        CodedOutputStream length = CodedOutputStream.newInstance(packed);
        length.writeUInt32NoTag(message.size());
        out.write(packed, 0, length.getTotalBytesWritten());
        message.moveTo((page, count) -> {
            int end = compressor.compress(page, 0, count, packed, 0, packed.length);
            int elements = CodedOutputStream.computeUInt32SizeNoTag(count);
            out.write(packed, elements, end - elements);
        });
    }
}
