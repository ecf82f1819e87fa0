package io.zookit.storagehost.codec;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Stores snapshots as encoded blocks; see {@link BlockWriter}. Thread-safe. */
record EncodedSnapshots(SnapshotStore stored, Coding coding) implements SnapshotStore {
    /** Omits a snapshot of the initial state that the storage has written by itself, as ZooKeeper's format requires. */
    @Override
    public List<Long> zxids() {
        return stored.zxids().stream()
                .filter(zxid -> zxid != 0 || isEncoded(zxid))
                .toList();
    }

    private boolean isEncoded(long zxid) {
        BlockReader reader = new BlockReader(SnapshotSink.discarding(() -> {}), coding, zxid);
        try {
            stored.read(zxid, reader);
            return true;
        } catch (StorageException unreadable) {
            return reader.isEncoded();
        }
    }

    @Override
    public SnapshotWriter write(long zxid) {
        return new BlockWriter(stored.write(zxid), coding.codec(), zxid);
    }

    @Override
    public void read(long zxid, SnapshotSink sink) {
        try {
            stored.read(zxid, new BlockReader(sink, coding, zxid));
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            throw corrupt;
        } catch (StorageException undecodable) {
            // A storage may verify its checksum last, and a corrupt block can look like one with an unknown key.
            throw SnapshotStore.verify(stored, zxid, () -> {})
                    .filter(StorageException::isDamage)
                    .orElse(undecodable);
        }
    }

    @Override
    public long retain(int count) {
        return stored.retain(countToRetain(count));
    }

    /**
     * Returns how many snapshots the storage must keep for the given number of decodable ones to remain. The storage
     * verifies only its own checksums.
     *
     * @throws StorageException if there are intact snapshots, but none can be decoded
     */
    int countToRetain(int count) {
        int valid = 0;
        List<StorageException> undecodable = new ArrayList<>();
        for (Iterator<Long> newest = zxids().iterator(); newest.hasNext() && valid < count; ) {
            long zxid = newest.next();
            StorageException failure =
                    SnapshotStore.verify(this, zxid, () -> {}).orElse(null);
            if (failure == null) {
                valid++;
            } else if (SnapshotStore.verify(stored, zxid, () -> {}).isEmpty()) {
                undecodable.add(failure);
            }
        }
        if (valid == 0 && !undecodable.isEmpty()) {
            throw undecodable.get(0);
        }
        return count + undecodable.size();
    }

    @Override
    public long completedMillis(long zxid) {
        return stored.completedMillis(zxid);
    }

    @Override
    public boolean deleteAfter(long zxid) {
        return stored.deleteAfter(zxid);
    }
}
