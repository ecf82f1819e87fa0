package io.zookit.spi.storage;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores a value in blobs named {@code value.NAME.GENERATION}, with the name in hexadecimal. A blob holds a format
 * version of one byte, and the value. The lowest generation is current, and generation 0 stands for no value. A write
 * syncs the next generation and then deletes the current one, so a crash leaves either the old or the new value.
 *
 * <p>Reads may run concurrently with one write.
 */
record BlobValue(BlobStore blobs, String name) {
    private static final byte VERSION = 1;

    byte @Nullable [] read() throws Exception {
        long current = current();
        while (current > 0) {
            ByteArrayOutputStream stored = new ByteArrayOutputStream();
            byte[] part;
            do {
                part = blobs.read(blob(current), stored.size());
                stored.writeBytes(part);
            } while (part.length > 0);
            long previous = current;
            current = current();
            if (current == previous) {
                return decode(stored.toByteArray());
            }
        }
        return null;
    }

    private byte[] decode(byte[] stored) {
        if (stored.length == 0 || stored[0] != VERSION) {
            throw new CorruptStorageException("the value " + name + " is corrupt: the header is wrong");
        }
        return Arrays.copyOfRange(stored, 1, stored.length);
    }

    void write(byte[] value) throws Exception {
        List<Long> generations = generations();
        if (generations.isEmpty()) {
            create(0, new byte[0]);
            generations = List.of(0L);
        }
        for (long interrupted : generations.subList(1, generations.size())) {
            blobs.delete(blob(interrupted));
        }
        long current = generations.get(0);
        create(current + 1, value);
        blobs.delete(blob(current));
    }

    private void create(long generation, byte[] value) throws Exception {
        byte[] stored =
                ByteBuffer.allocate(1 + value.length).put(VERSION).put(value).array();
        blobs.append(blob(generation), 0, stored);
        blobs.sync(blob(generation));
    }

    private long current() throws Exception {
        List<Long> generations = generations();
        return generations.isEmpty() ? 0 : generations.get(0);
    }

    private List<Long> generations() throws Exception {
        String prefix = prefix();
        return blobs.names().stream()
                .filter(blob -> blob.startsWith(prefix))
                .map(blob -> blob.substring(prefix.length()))
                .filter(suffix -> suffix.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .sorted()
                .toList();
    }

    private String blob(long generation) {
        return prefix() + generation;
    }

    /** The names of values are case-sensitive, whereas those of blobs have no uppercase letters. */
    private String prefix() {
        return "value." + HexFormat.of().formatHex(name.getBytes(StandardCharsets.US_ASCII)) + ".";
    }
}
