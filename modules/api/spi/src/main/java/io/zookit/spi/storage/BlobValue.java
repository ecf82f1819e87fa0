package io.zookit.spi.storage;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Stores a value in blobs named {@code value.NAME.GENERATION}, with the name in hexadecimal. A blob holds the format
 * version in one byte, the value, and a CRC32C of both. The highest intact generation is current, and generation 0
 * represents no value. A write syncs the next generation and then deletes the others, so a crash leaves either the old or
 * the new value.
 *
 * <p>Reads may run concurrently with one write.
 */
record BlobValue(BlobStore blobs, String name) {
    private static final byte VERSION = 1;

    byte @Nullable [] read() throws Exception {
        List<Long> generations = generations();
        while (!generations.isEmpty()) {
            for (long generation : generations) {
                if (generation == 0) {
                    return null;
                }
                byte[] stored = content(generation);
                byte[] value = stored.length <= Integer.BYTES
                        ? new byte[0]
                        : Arrays.copyOfRange(stored, 1, stored.length - Integer.BYTES);
                if (Arrays.equals(stored, encode(value))) {
                    return value;
                }
            }
            // A concurrent write may have replaced the listed blobs.
            List<Long> listed = generations;
            generations = generations();
            if (generations.equals(listed)) {
                throw new CorruptStorageException("the value " + name + " is corrupt: the checksum is wrong");
            }
        }
        return null;
    }

    void write(byte[] value) throws Exception {
        List<Long> generations = generations();
        if (generations.isEmpty()) {
            create(0, new byte[0]);
            generations = List.of(0L);
        }
        create(generations.get(0) + 1, value);
        for (long older : generations) {
            blobs.delete(blob(older));
        }
    }

    private void create(long generation, byte[] value) throws Exception {
        try {
            blobs.append(blob(generation), 0, encode(value));
            blobs.sync(blob(generation));
        } catch (Exception failure) {
            // While a disk is full, the server retries every few seconds, and each attempt would leave a blob.
            try {
                blobs.delete(blob(generation));
            } catch (Exception alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            throw failure;
        }
    }

    private static byte[] encode(byte[] value) {
        ByteBuffer stored = ByteBuffer.allocate(1 + value.length + Integer.BYTES)
                .put(VERSION)
                .put(value);
        CRC32C checksum = new CRC32C();
        checksum.update(stored.array(), 0, stored.position());
        return stored.putInt((int) checksum.getValue()).array();
    }

    private byte[] content(long generation) throws Exception {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        byte[] part;
        do {
            part = blobs.read(blob(generation), stored.size());
            stored.writeBytes(part);
        } while (part.length > 0);
        return stored.toByteArray();
    }

    /** Returns the generations, highest first. */
    private List<Long> generations() throws Exception {
        String prefix = prefix();
        return blobs.names().stream()
                .filter(blob -> blob.startsWith(prefix))
                .map(blob -> blob.substring(prefix.length()))
                .filter(suffix -> suffix.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private String blob(long generation) {
        return prefix() + generation;
    }

    /**
     * Returns the prefix of this value's blobs, which has the name in hexadecimal. The names of values are case-sensitive, whereas those of blobs
     * have no uppercase letters.
     */
    private String prefix() {
        return "value." + HexFormat.of().formatHex(name.getBytes(StandardCharsets.US_ASCII)) + ".";
    }
}
