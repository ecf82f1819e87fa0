package io.zookit.storagehost.codec;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.spi.storage.ValueStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A storage whose content passes through a {@link StorageCodec}. */
public final class EncodedStorage implements ForwardingStorage {
    private static final Logger LOG = LoggerFactory.getLogger(EncodedStorage.class);

    private final Storage stored;
    private final String codecId;
    private final Coding coding;
    /** The storage of which this one is a read-only view, and with which it shares the codec. */
    private final @Nullable EncodedStorage original;

    private final List<String> repairs = new ArrayList<>();
    private boolean codecOpen;
    private volatile @Nullable Parts parts;

    private record Parts(TransactionLog log, SnapshotStore snapshots, ValueStore values) {}

    public EncodedStorage(Storage stored, String codecId, StorageCodec codec) {
        this(stored, codecId, codec, null);
    }

    private EncodedStorage(Storage stored, String codecId, StorageCodec codec, @Nullable EncodedStorage original) {
        this.original = original;
        this.stored = stored;
        this.codecId = codecId;
        this.coding = new Coding(codec, stored::location);
    }

    @Override
    public Storage wrapped() {
        return stored;
    }

    private synchronized void openCodec() {
        if (original != null) {
            original.openCodec();
        } else if (!codecOpen) {
            coding.codec().open();
            codecOpen = true;
        }
    }

    @Override
    public void open() {
        openCodec();
        stored.open();
        EncodedLog log = new EncodedLog(stored.log(), coding);
        // Recovery skips the start of the log, but a follower may need it. Its key must therefore be present now.
        try (LogReader oldest = log.read(-1)) {
            oldest.next();
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            if (original == null) {
                LOG.warn("The oldest log record is unreadable: {}", corrupt.getMessage());
            }
        }
        EncodedValues values = new EncodedValues(stored.values(), coding, codecId);
        values.readCatalog(repairs);
        if (original == null && values.updateOutdated()) {
            // Once the log has started a new file, a purge can remove all records of the previous key.
            log.roll();
        }
        parts = new Parts(log, new EncodedSnapshots(stored.snapshots(), coding), values);
    }

    private Parts parts() {
        Parts open = parts;
        if (open == null) {
            throw new IllegalStateException("the storage is not open");
        }
        return open;
    }

    @Override
    public TransactionLog log() {
        return parts().log();
    }

    @Override
    public SnapshotStore snapshots() {
        return parts().snapshots();
    }

    @Override
    public ValueStore values() {
        return parts().values();
    }

    @Override
    public Optional<StorageArchive> archive() {
        openCodec();
        return stored.archive().map(archive -> new EncodedArchive(archive, coding, codecId));
    }

    @Override
    public Optional<Storage> readOnlyView() {
        return stored.readOnlyView().map(view -> new EncodedStorage(view, codecId, coding.codec(), this));
    }

    @Override
    public Optional<Storage> lockedView() {
        openCodec();
        return stored.lockedView().map(view -> new EncodedStorage(view, codecId, coding.codec(), this));
    }

    @Override
    public boolean purgeBeside(int count) {
        openCodec();
        Optional<StorageArchive> archive = stored.archive();
        return archive.isPresent()
                && stored.purgeBeside(new EncodedSnapshots(archive.get().snapshots(), coding).countToRetain(count));
    }

    @Override
    public List<String> repairs() {
        return Stream.concat(stored.repairs().stream(), repairs.stream()).toList();
    }
}
