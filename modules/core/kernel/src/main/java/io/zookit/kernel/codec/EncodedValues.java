package io.zookit.kernel.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes values. A catalog, itself a value, lists their names so that they can be encoded again after a key rotation.
 *
 * <p>A stored value starts with a slot byte. If the encoding is too long for one value, its end is first written to the
 * overflow slot A or B that the previous value does not use, so that a replacement stays atomic.
 */
final class EncodedValues implements ValueStore {
    private static final int VALUE_BYTES_MAX = 64 * 1024;
    private static final byte NO_SLOT = '-';

    private final ValueStore stored;
    private final Coding coding;
    private final String catalogName;
    private final String overflowPrefix;
    private final Set<String> names = new TreeSet<>();

    /** @param codecId distinguishes the values of several codecs on one storage */
    EncodedValues(ValueStore stored, Coding coding, String codecId) {
        this.stored = stored;
        this.coding = coding;
        // A name has only letters, and an id has no capitals.
        StringBuilder letters = new StringBuilder();
        codecId.chars().forEach(c -> letters.append((char) (c >= 'a' ? c : c - '-' + 'A')));
        catalogName = letters + "Catalog";
        overflowPrefix = letters + "Overflow";
    }

    /** Reads the catalog, which fails with a wrong key, and updates outdated values. Returns whether there were any. */
    synchronized boolean open() {
        byte[] catalog = get(catalogName);
        if (catalog != null) {
            new String(catalog, UTF_8).lines().forEach(names::add);
        }
        boolean outdated = false;
        for (String name : Stream.concat(names.stream(), Stream.of(catalogName)).toList()) {
            byte[] encoded = read(name);
            if (encoded != null && coding.codec().isOutdated(encoded)) {
                write(name, decode(name, encoded));
                outdated = true;
            }
        }
        return outdated;
    }

    @Override
    public synchronized byte @Nullable [] get(String name) {
        byte[] encoded = read(name);
        return encoded == null ? null : decode(name, encoded);
    }

    @Override
    public synchronized void put(String name, byte[] value) {
        if (!name.matches("[A-Za-z]+") || value.length > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("a value has a name of letters and at most 64 KiB: " + name);
        }
        if (!names.contains(name)) {
            write(catalogName, (name + "\n" + String.join("\n", names)).getBytes(UTF_8));
            names.add(name);
        }
        write(name, value);
    }

    private byte @Nullable [] read(String name) {
        byte[] head = stored.get(name);
        if (head == null) {
            return null;
        }
        byte[] rest =
                switch (head.length == 0 ? 0 : head[0]) {
                    case NO_SLOT -> new byte[0];
                    case 'A', 'B' -> stored.get(overflowPrefix + (char) head[0] + name);
                    default -> null;
                };
        if (rest == null) {
            throw coding.corrupt("the value " + name, "it is incomplete or not encoded", null);
        }
        return ByteBuffer.allocate(head.length - 1 + rest.length)
                .put(head, 1, head.length - 1)
                .put(rest)
                .array();
    }

    private void write(String name, byte[] value) {
        byte[] encoded = coding.codec().encode(value, context(name));
        int headBytes = Math.min(encoded.length, VALUE_BYTES_MAX - 1);
        byte slot = NO_SLOT;
        if (headBytes < encoded.length) {
            byte[] previous = stored.get(name);
            slot = (byte) (previous != null && previous[0] == 'A' ? 'B' : 'A');
            stored.put(overflowPrefix + (char) slot + name, Arrays.copyOfRange(encoded, headBytes, encoded.length));
        }
        stored.put(
                name,
                ByteBuffer.allocate(1 + headBytes)
                        .put(slot)
                        .put(encoded, 0, headBytes)
                        .array());
    }

    private byte[] decode(String name, byte[] encoded) {
        return coding.decode(encoded, context(name), () -> "the value " + name);
    }

    private static byte[] context(String name) {
        return ((char) Coding.VALUE + name).getBytes(UTF_8);
    }
}
