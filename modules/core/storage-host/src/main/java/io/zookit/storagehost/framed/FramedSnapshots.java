package io.zookit.storagehost.framed;

import io.zookit.model.Zxid;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.storagehost.format.SnapshotDeserializer;
import io.zookit.storagehost.format.SnapshotSerializer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Stores each snapshot as a blob {@code snapshot.ZXID.MILLIS}, with one frame for each chunk. A value names the blob that is
 * being written, so that a store needs no atomic rename. Thread-safe.
 */
final class FramedSnapshots implements SnapshotStore {
    private static final String PREFIX = "snapshot.";
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + "([0-9a-f]{1,16})\\.([0-9]{1,18})");
    private static final String UNFINISHED = "unfinishedSnapshot";

    /** A sync of much more data would delay the log on the same device. */
    private static final long UNSYNCED_BYTES_MAX = 16 << 20;

    private final Blobs blobs;
    private final ValueStore values;
    private final ServerClock clock;

    /** The name of the blob that is being written or was abandoned, or empty. */
    private volatile String unfinished = "";

    /** The blobs of each snapshot at the last listing, oldest first, so that a lookup needs no listing. */
    private final Map<Long, List<Blob>> listed = new HashMap<>();

    /** One blob. Of several with the same zxid, the latest is the snapshot. */
    private record Blob(String name, long zxid, long millis) {}

    /** Opens the store without changing it. */
    FramedSnapshots(Blobs blobs, ValueStore values, ServerClock clock, List<String> repairs) {
        this.blobs = blobs;
        this.values = values;
        this.clock = clock;
        try {
            byte[] name = values.get(UNFINISHED);
            unfinished = name == null ? "" : new String(name, StandardCharsets.US_ASCII);
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            repairs.add(corrupt.getMessage() + "; an unfinished snapshot is treated as a corrupt one");
        }
        var _ = refreshListing();
    }

    /** Deletes a snapshot that was interrupted. */
    void deleteUnfinished() {
        if (!unfinished.isEmpty()) {
            blobs.purge(unfinished);
        }
    }

    private void markUnfinished(String name) {
        values.put(UNFINISHED, name.getBytes(StandardCharsets.US_ASCII));
        unfinished = name;
    }

    /** Lists the complete blobs again, updates {@link #listed}, and returns them, oldest first. */
    private synchronized List<Blob> refreshListing() {
        // A writer may change the name during the listing, so both its earlier and its current value are excluded.
        String before = unfinished;
        List<Blob> all = blobs.list(PREFIX, NAME).stream()
                .filter(name -> !name.group().equals(before) && !name.group().equals(unfinished))
                .map(name -> new Blob(
                        name.group(), Long.parseUnsignedLong(name.group(1), 16), Long.parseLong(name.group(2))))
                .sorted(Comparator.comparingLong(Blob::zxid).thenComparingLong(Blob::millis))
                .toList();
        listed.clear();
        listed.putAll(all.stream().collect(Collectors.groupingBy(Blob::zxid)));
        return all;
    }

    private synchronized List<Blob> blobsOf(long zxid) {
        return listed.getOrDefault(zxid, List.of());
    }

    private synchronized void forget(Blob deleted) {
        listed.put(
                deleted.zxid(),
                blobsOf(deleted.zxid()).stream()
                        .filter(blob -> !blob.name().equals(deleted.name()))
                        .toList());
    }

    private Optional<Blob> find(long zxid) {
        return blobsOf(zxid).stream().reduce((earlier, later) -> later);
    }

    @Override
    public List<Long> zxids() {
        return refreshListing().stream()
                .map(Blob::zxid)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Returns the time at which the snapshot began, because the name of its blob cannot change. */
    @Override
    public long completedMillis(long zxid) {
        return find(zxid).map(Blob::millis).orElse(-1L);
    }

    long bytes(long zxid) {
        return find(zxid).map(blob -> blobs.lengthIfIntact(blob.name())).orElse(0L);
    }

    @Override
    public void read(long zxid, SnapshotSink sink) {
        String name = find(zxid)
                .orElseThrow(() -> new StorageException(
                        "there is no snapshot of " + Zxid.text(zxid) + " in "
                                + blobs.calls().location(),
                        null))
                .name();
        FrameReader frames = new FrameReader(blobs, name, 0);
        SnapshotDeserializer content =
                new SnapshotDeserializer(sink, (reason, cause) -> blobs.corrupt(name, frames.frameOffset(), reason));
        try {
            for (ByteBuffer chunk = frames.next(); chunk != null; chunk = frames.next()) {
                content.read(chunk);
            }
            content.end();
        } catch (CorruptStorageException corrupt) {
            if (refreshListing().stream().noneMatch(blob -> blob.name().equals(name))) {
                throw new StorageException(blobs.describe(name) + " was purged while it was read", corrupt);
            }
            throw corrupt;
        }
    }

    @Override
    public SnapshotWriter write(long zxid) {
        deleteUnfinished();
        long millis = Math.max(clock.wallMillis(), completedMillis(zxid) + 1);
        Blob blob = new Blob(PREFIX + Long.toHexString(zxid) + "." + millis, zxid, millis);
        markUnfinished(blob.name());
        return new Writer(blob);
    }

    @Override
    public long retain(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("at least one snapshot must remain");
        }
        List<Long> valid = new ArrayList<>();
        for (long zxid : zxids()) {
            if (valid.size() == count) {
                delete(zxid);
            } else if (SnapshotStore.verify(this, zxid, () -> {}).isEmpty()) {
                valid.add(zxid);
            }
        }
        return valid.isEmpty() ? 0 : valid.getLast();
    }

    @Override
    public boolean deleteAfter(long zxid) {
        // An earlier release ignores tombstones, and would recover from such a snapshot.
        refreshListing().reversed().stream().filter(blob -> blob.zxid() > zxid).forEach(blob -> {
            blobs.delete(blob.name());
            forget(blob);
        });
        return true;
    }

    void reclaimSpace() {
        blobs.reclaimSpace();
    }

    void delete(long zxid) {
        deleteBefore(zxid, Long.MAX_VALUE);
    }

    private void deleteBefore(long zxid, long millis) {
        for (Blob blob : blobsOf(zxid)) {
            if (blob.millis() < millis) {
                blobs.purge(blob.name());
                forget(blob);
            }
        }
    }

    private final class Writer extends SnapshotSerializer {
        private final Blob blob;
        private long length;
        private long syncedLength;
        private boolean ended;

        Writer(Blob blob) {
            this.blob = blob;
        }

        @Override
        public boolean acceptsBlocks() {
            return true;
        }

        @Override
        protected void store(byte[] bytes) {
            length = blobs.append(blob.name(), length, ByteBuffer.wrap(bytes));
            if (length - syncedLength >= UNSYNCED_BYTES_MAX) {
                blobs.sync(blob.name());
                syncedLength = length;
            }
        }

        @Override
        protected void complete() {
            blobs.sync(blob.name());
            markUnfinished("");
            ended = true;
            var _ = refreshListing();
            deleteBefore(blob.zxid(), blob.millis());
        }

        @Override
        public void close() {
            if (!ended) {
                ended = true;
                blobs.purge(blob.name());
            }
        }
    }
}
