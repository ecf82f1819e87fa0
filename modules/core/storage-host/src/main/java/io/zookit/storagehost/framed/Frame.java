package io.zookit.storagehost.framed;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The bytes of one append to a blob.
 *
 * <pre>
 *   byte version, int payload length, int CRC32C of the payload, int CRC32C of the header, payload
 * </pre>
 *
 * <p>The checksum of the header also covers the name of the blob and the offset, so a frame is valid only in its place.
 */
final class Frame {
    static final byte VERSION = 1;
    static final int HEADER_BYTES = 13;
    static final int LENGTH_AT = 1;
    static final int PAYLOAD_CHECKSUM_AT = 5;

    private static final int HEADER_CHECKSUM_AT = 9;

    private Frame() {}

    static byte[] encode(String name, long offset, ByteBuffer payload) {
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + payload.remaining())
                .put(VERSION)
                .putInt(payload.remaining())
                .putInt(checksum(payload));
        return frame.putInt(headerChecksum(name, offset, frame.array()))
                .put(payload.duplicate())
                .array();
    }

    static boolean isHeader(String name, long offset, byte[] header) {
        ByteBuffer fields = ByteBuffer.wrap(header);
        return fields.getInt(LENGTH_AT) >= 0
                && fields.getInt(HEADER_CHECKSUM_AT) == headerChecksum(name, offset, header);
    }

    static int checksum(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.duplicate());
        return (int) checksum.getValue();
    }

    private static int headerChecksum(String name, long offset, byte[] header) {
        CRC32C checksum = new CRC32C();
        checksum.update(name.getBytes(StandardCharsets.US_ASCII));
        checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(0, offset));
        checksum.update(header, 0, HEADER_CHECKSUM_AT);
        return (int) checksum.getValue();
    }
}
