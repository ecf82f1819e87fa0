package io.zookit.storagehost.framed;

import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Stores each value followed by a CRC32C of its name and content. Thread-safe. */
final class ChecksummedValues implements ValueStore {
    private static final int VALUE_BYTES_MAX = 64 << 10;
    private static final Pattern NAME = Pattern.compile("[A-Za-z]+");

    private final ByteStorage plugin;
    private final PluginCalls calls;
    private final ValueLayout layout;
    private final Set<String> usedNames = ConcurrentHashMap.newKeySet();

    /** Throws a {@link StorageException} if the plugin cannot find the existing values. */
    ChecksummedValues(ByteStorage plugin, PluginCalls calls) {
        this.plugin = plugin;
        this.calls = calls;
        this.layout = new ValueLayout(plugin, calls);
        layout.verify();
    }

    /** Copies the values that have been read or written, because a plugin cannot list them. */
    void copyTo(ValueStore target) {
        for (String name : usedNames) {
            byte[] value = get(name);
            if (value != null) {
                target.put(name, value);
            }
        }
    }

    @Override
    public byte @Nullable [] get(String name) {
        requireName(name);
        usedNames.add(name);
        byte[] stored = calls.read("read the value " + name, () -> Optional.ofNullable(plugin.get(name)))
                .orElse(null);
        if (stored == null) {
            return null;
        }
        byte[] value = Arrays.copyOf(stored, Math.max(0, stored.length - Integer.BYTES));
        if (!Arrays.equals(stored, encode(name, value))) {
            throw new CorruptStorageException(
                    "the value " + name + " in " + calls.location() + " is corrupt: the checksum is wrong");
        }
        return value;
    }

    @Override
    public synchronized void put(String name, byte[] value) {
        requireName(name);
        usedNames.add(name);
        if (value.length > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("the value " + name + " is longer than " + VALUE_BYTES_MAX + " bytes");
        }
        byte[] stored = encode(name, value);
        calls.write("write the value " + name, () -> plugin.put(name, stored));
        layout.record(name, stored);
    }

    private static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of a value must consist of letters: " + name);
        }
    }

    private static byte[] encode(String name, byte[] value) {
        CRC32C checksum = new CRC32C();
        checksum.update(name.getBytes(StandardCharsets.US_ASCII));
        checksum.update(value);
        return ByteBuffer.allocate(value.length + Integer.BYTES)
                .put(value)
                .putInt((int) checksum.getValue())
                .array();
    }
}
