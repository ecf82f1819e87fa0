package io.zookit.tck;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Injects the faults of a {@link ByteStorageFixture} between the server's formats and a plugin, and records the changes. */
final class FaultyByteStorage implements ByteStorage {
    private final ByteStorage plugin;
    private final RecentCalls calls;

    /** The byte sequences that are read back with a changed byte. They outlive one opening of the storage. */
    private final List<byte[]> damaged;

    /** The synced length of each blob. It outlives one opening of the storage. */
    private final Map<Blob, Long> synced;

    private volatile boolean failing;
    private volatile @Nullable String lastLogBlob;

    private record Blob(boolean isLog, String name) {}

    FaultyByteStorage(ByteStorage plugin, List<byte[]> damaged, RecentCalls calls) {
        this(plugin, damaged, calls, new ConcurrentHashMap<>());
    }

    private FaultyByteStorage(ByteStorage plugin, List<byte[]> damaged, RecentCalls calls, Map<Blob, Long> synced) {
        this.synced = synced;
        this.calls = calls;
        this.plugin = plugin;
        this.damaged = damaged;
    }

    /** Wraps the next instance of the plugin, which must find what this one has synced. */
    FaultyByteStorage next(ByteStorage instance) {
        return new FaultyByteStorage(instance, damaged, calls, synced);
    }

    void failWrites() {
        failing = true;
    }

    void resumeWrites() {
        failing = false;
    }

    /** Appends the beginning of a write that a power failure has interrupted. */
    void tearLog(Random random) throws Exception {
        String name = lastLogBlob;
        long length = name == null ? 0 : plugin.log().length(name);
        if (name != null && length > 0) {
            byte[] torn = LogRecords.record(random.nextInt(), 1 + random.nextInt(200));
            calls.add("log().append(" + name + ", " + length + ", " + torn.length + " bytes)");
            plugin.log().append(name, length, torn);
        }
    }

    private Map<Path, String> permanentFileKeys() throws IOException {
        Map<Path, String> keys = new HashMap<>();
        for (Path file : plugin.permanentFiles()) {
            if (Files.exists(file)) {
                keys.put(
                        file,
                        String.valueOf(Files.readAttributes(file, BasicFileAttributes.class)
                                .fileKey()));
            }
        }
        return keys;
    }

    private void checkWritable() throws IOException {
        if (failing) {
            throw new IOException("No space left on device (simulated)");
        }
    }

    private byte[] corrupted(byte[] stored) {
        byte[] bytes = stored.clone();
        for (byte[] content : damaged) {
            // The content may span two reads, so each half is searched.
            int half = content.length / 2;
            for (byte[] part :
                    List.of(Arrays.copyOf(content, half), Arrays.copyOfRange(content, half, content.length))) {
                int at = SimulatedFile.indexOf(bytes, part);
                if (at >= 0) {
                    bytes[at] ^= 1;
                }
            }
        }
        return bytes;
    }

    @Override
    public void open(Path dataDirectory, Path logDirectory) throws Exception {
        calls.add("open()");
        plugin.open(dataDirectory, logDirectory);
        for (Map.Entry<Blob, Long> entry : synced.entrySet()) {
            Blob blob = entry.getKey();
            long length = (blob.isLog() ? plugin.log() : plugin.snapshots()).length(blob.name());
            RuleViolation.require(
                    length >= entry.getValue(),
                    "synced bytes must survive close() and open(), but " + blob.name() + " has " + length + " of "
                            + entry.getValue() + " bytes",
                    "Commit the appended bytes in sync(), and find the existing blobs in open().");
        }
    }

    @Override
    public BlobStore log() {
        return new FaultyBlobs(plugin.log(), true);
    }

    @Override
    public boolean syncsLog() {
        return plugin.syncsLog();
    }

    @Override
    public List<Path> permanentFiles() {
        return plugin.permanentFiles();
    }

    @Override
    public BlobStore snapshots() {
        return new FaultyBlobs(plugin.snapshots(), false);
    }

    @Override
    public byte @Nullable [] get(String name) throws Exception {
        byte[] value = plugin.get(name);
        return value == null ? null : corrupted(value);
    }

    @Override
    public void put(String name, byte[] value) throws Exception {
        checkWritable();
        calls.add("put(" + name + ", " + value.length + " bytes)");
        plugin.put(name, value);
    }

    @Override
    public boolean isCorruption(Throwable failure) {
        return plugin.isCorruption(failure);
    }

    @Override
    public void close() throws Exception {
        calls.add("close()");
        plugin.close();
    }

    private final class FaultyBlobs implements BlobStore {
        private final BlobStore blobs;
        private final boolean isLog;

        FaultyBlobs(BlobStore blobs, boolean isLog) {
            this.blobs = blobs;
            this.isLog = isLog;
        }

        private void record(String method, String arguments) {
            calls.add((isLog ? "log()." : "snapshots().") + method + "(" + arguments + ")");
        }

        @Override
        public List<String> names() throws Exception {
            return blobs.names();
        }

        @Override
        public long length(String name) throws Exception {
            return blobs.length(name);
        }

        @Override
        public void append(String name, long offset, byte[] bytes) throws Exception {
            checkWritable();
            record("append", name + ", " + offset + ", " + bytes.length + " bytes");
            blobs.append(name, offset, bytes);
            if (isLog) {
                lastLogBlob = name;
            }
        }

        @Override
        public void sync(String name) throws Exception {
            checkWritable();
            record("sync", name);
            long length = blobs.length(name);
            blobs.sync(name);
            synced.put(new Blob(isLog, name), length);
        }

        @Override
        public byte[] read(String name, long offset) throws Exception {
            return corrupted(blobs.read(name, offset));
        }

        @Override
        public void truncate(String name, long length) throws Exception {
            checkWritable();
            record("truncate", name + ", " + length);
            blobs.truncate(name, length);
            synced.computeIfPresent(new Blob(isLog, name), (blob, before) -> Math.min(before, length));
        }

        @Override
        public void delete(String name) throws Exception {
            checkWritable();
            record("delete", name);
            blobs.delete(name);
            synced.remove(new Blob(isLog, name));
        }

        @Override
        public void reclaimSpace() throws Exception {
            record("reclaimSpace", "");
            Map<Path, String> before = permanentFileKeys();
            blobs.reclaimSpace();
            permanentFileKeys()
                    .forEach((file, key) -> RuleViolation.require(
                            before.getOrDefault(file, key).equals(key),
                            "reclaimSpace() has replaced " + file,
                            "Omit a file from permanentFiles() if the engine replaces it while it is open."));
        }
    }
}
