package io.zookit.storagehost.framed;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses data whose values the plugin cannot find, because it has added or removed its own {@code get} and {@code put}. The
 * blob {@value #MARKER} records that the values are not in the default blobs. Not thread-safe.
 */
final class ValueLayout {
    private static final String MARKER = "values.custom";
    private static final Pattern DEFAULT_BLOB = Pattern.compile("value\\.((?:[0-9a-f]{2})+)\\.[0-9]{1,18}");

    /** The files of the generated example, which reveal its layout in data without the marker. */
    private static final Pattern EXAMPLE_FILE = Pattern.compile("value\\.[A-Za-z]+");

    private final ByteStorage plugin;
    private final PluginCalls calls;
    private boolean recorded;

    /** Stores the values in the default way, and needs no opening. */
    record DefaultValues(BlobStore log, BlobStore snapshots) implements ByteStorage {
        @Override
        public void open(Path dataDirectory, Path logDirectory) {}

        @Override
        public void close() {}
    }

    ValueLayout(ByteStorage plugin, PluginCalls calls) {
        this.plugin = plugin;
        this.calls = calls;
    }

    /** Throws a {@link StorageException} if the layout has changed. That is no damage, so no repair discards the data. */
    void verify() {
        List<String> names = calls.read(
                "list the blobs", () -> List.copyOf(plugin.snapshots().names()));
        List<String> inBlobs = names.stream()
                .map(DEFAULT_BLOB::matcher)
                .filter(Matcher::matches)
                .map(name -> new String(HexFormat.of().parseHex(name.group(1)), StandardCharsets.US_ASCII))
                .toList();
        boolean isCustom = names.contains(MARKER)
                || (inBlobs.isEmpty() && names.stream().anyMatch(EXAMPLE_FILE.asMatchPredicate()));
        if (overridesGet() ? inBlobs.stream().anyMatch(this::isOverlooked) : isCustom) {
            throw new StorageException(
                    "the values in " + calls.location() + " were written by a version of the plugin that "
                            + (overridesGet() ? "did not override" : "overrode")
                            + " get and put, and this version cannot read them."
                            + " Install that version again. To change the format, give the plugin a new id and run zkTool.sh convert OLD_CONFIG NEW_CONFIG",
                    null);
        }
    }

    private boolean overridesGet() {
        try {
            return plugin.getClass().getMethod("get", String.class).getDeclaringClass() != ByteStorage.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every byte storage has get", e);
        }
    }

    private boolean isOverlooked(String name) {
        try {
            return calls.read(
                    "read the value " + name,
                    () -> plugin.get(name) == null && defaults().get(name) != null);
        } catch (CorruptStorageException | UnreadableStorageException reportedByItsReader) {
            return false;
        }
    }

    private ByteStorage defaults() {
        return new DefaultValues(plugin.log(), plugin.snapshots());
    }

    /** Records the layout, given the bytes that the plugin has just stored. */
    void record(String name, byte[] stored) {
        if (!recorded && overridesGet()) {
            calls.write("write " + MARKER, () -> {
                BlobStore blobs = plugin.snapshots();
                if (!blobs.names().contains(MARKER)
                        && !Arrays.equals(stored, defaults().get(name))) {
                    blobs.append(MARKER, 0, Frame.encode(MARKER, 0, ByteBuffer.allocate(0)));
                    blobs.sync(MARKER);
                }
            });
        }
        recorded = true;
    }
}
