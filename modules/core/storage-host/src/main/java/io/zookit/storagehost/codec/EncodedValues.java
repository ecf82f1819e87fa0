package io.zookit.storagehost.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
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
    private boolean maintainsCatalog;

    /** @param codecId distinguishes the values of several codecs on one storage */
    EncodedValues(ValueStore stored, Coding coding, String codecId) {
        this.stored = stored;
        this.coding = coding;
        // The name of a value may contain only letters. An id has no capitals, so its hyphens and digits are mapped to
        // capitals.
        StringBuilder letters = new StringBuilder();
        codecId.chars().forEach(c -> letters.append((char) (c >= 'a' ? c : c - '-' + 'A')));
        catalogName = letters + "Catalog";
        overflowPrefix = letters + "Overflow";
    }

    /**
     * Reads the catalog, which fails with a wrong key. A corrupt catalog is not replaced here, because nothing has shown
     * yet that the key is the right one.
     */
    synchronized void readCatalog(List<String> repairs) {
        try {
            byte[] catalog = get(catalogName);
            if (catalog != null) {
                new String(catalog, UTF_8).lines().forEach(names::add);
            }
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            repairs.add(corrupt.getMessage() + "; the catalog is rebuilt as the values are used");
        }
    }

    /**
     * Updates outdated values, and returns whether there were any. From now on, reading a value that the catalog has
     * lost adds it again.
     */
    synchronized boolean updateOutdated() {
        maintainsCatalog = true;
        boolean outdated = false;
        for (String name : Stream.concat(names.stream(), Stream.of(catalogName)).toList()) {
            outdated |= reencodeIfOutdated(name);
        }
        return outdated;
    }

    private boolean reencodeIfOutdated(String name) {
        try {
            byte[] encoded = readEncoded(name);
            if (encoded == null || !coding.codec().isOutdated(encoded)) {
                return false;
            }
            encodeAndStore(name, decode(name, encoded));
            return true;
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            // The caller that needs the value gets this exception, and decides what the loss means.
            return false;
        }
    }

    @Override
    public synchronized byte @Nullable [] get(String name) {
        byte[] encoded = readEncoded(name);
        if (encoded == null) {
            return null;
        }
        byte[] value = decode(name, encoded);
        if (maintainsCatalog && !names.contains(name)) {
            addToCatalog(name);
            reencodeIfOutdated(name);
        }
        return value;
    }

    @Override
    public synchronized void put(String name, byte[] value) {
        if (!name.matches("[A-Za-z]+") || value.length > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("a value has a name of letters and at most 64 KiB: " + name);
        }
        if (!names.contains(name)) {
            addToCatalog(name);
        }
        encodeAndStore(name, value);
    }

    private void addToCatalog(String name) {
        encodeAndStore(catalogName, (name + "\n" + String.join("\n", names)).getBytes(UTF_8));
        names.add(name);
    }

    private byte freeSlot(String name) {
        try {
            byte[] previous = stored.get(name);
            return (byte) (previous != null && previous.length > 0 && previous[0] == 'A' ? 'B' : 'A');
        } catch (CorruptStorageException | UnreadableStorageException nothingToPreserve) {
            return 'A';
        }
    }

    private byte @Nullable [] readEncoded(String name) {
        byte[] head = stored.get(name);
        if (head == null) {
            return null;
        }
        byte[] overflow = switch (head.length == 0 ? 0 : head[0]) {
            case NO_SLOT -> new byte[0];
            case 'A', 'B' -> stored.get(overflowPrefix + (char) head[0] + name);
            default -> null;
        };
        if (overflow == null) {
            throw coding.corrupt("the value " + name, "it is incomplete or not encoded", null);
        }
        return ByteBuffer.allocate(head.length - 1 + overflow.length)
                .put(head, 1, head.length - 1)
                .put(overflow)
                .array();
    }

    private void encodeAndStore(String name, byte[] value) {
        byte[] encoded = coding.codec().encode(value, context(name));
        int headBytes = Math.min(encoded.length, VALUE_BYTES_MAX - 1);
        byte slot = NO_SLOT;
        if (headBytes < encoded.length) {
            slot = freeSlot(name);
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
