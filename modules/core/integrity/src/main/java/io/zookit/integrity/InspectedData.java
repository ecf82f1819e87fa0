package io.zookit.integrity;

import io.zookit.integrity.Damage.Cost;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.MemberRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A storage that is opened for a decision about its data, by the server or a tool.
 * If it has a {@link Storage#lockedView}, no file changes
 * before {@link #openForWriting}. The caller closes the storage itself after this object. Not thread-safe.
 *
 * <p>An inspection may still create empty lock files. A storage wrapper or the engine of a byte storage may change
 * files, and a byte storage completes an interrupted truncation.
 */
public final class InspectedData implements AutoCloseable {
    private final Storage files;
    private Storage view;
    private final boolean isOpen;
    private @Nullable StorageException openFailure;
    private final MemberRecord values;
    private final long newestSnapshot;
    private final List<Damage> findings;

    /**
     * Opens a storage, and checks its values and the end of its log.
     *
     * @param files not yet open
     * @throws StorageException if it cannot be opened for a reason other than damage
     */
    public InspectedData(Storage files, IntegrityOptions options) {
        this(files, options, Optional.empty());
    }

    /** Like the constructor, but takes no lock if the storage has a {@link Storage#readOnlyView}. A server may then be running. */
    public static InspectedData unlocked(Storage files, IntegrityOptions options) {
        return new InspectedData(files, options, files.readOnlyView());
    }

    private InspectedData(Storage files, IntegrityOptions options, Optional<Storage> unlocked) {
        this.files = files;

        this.view = files;
        try {
            // The log of a running server grows, so its recorded position is read first.
            Optional<MemberRecord> early = unlocked.flatMap(present -> files.archive())
                    .flatMap(StorageArchive::values)
                    .map(store -> StoredValues.read(store, files.location()));
            Optional<Damage> unopened = open(unlocked);
            isOpen = unopened.isEmpty();
            values = early.isPresent() ? early.get() : StoredValues.read(valueStore(), files.location());
            newestSnapshot = findNewestSnapshot();
            findings = unopened.map(List::of).orElseGet(() -> new IntegrityCheck(view, options).values(values));
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private Optional<Damage> open(Optional<Storage> unlocked) {
        try {
            view = unlocked.or(files::lockedView).orElse(files);
            view.open();
            return Optional.empty();
        } catch (StorageException failure) {
            openFailure = failure;
            return Optional.of(Damage.of(Cost.STATE, failure));
        }
    }

    /** Returns the storage to read, or throws the {@link StorageException} that prevents opening it. */
    public Storage requireStorage() {
        if (openFailure != null) {
            throw openFailure;
        }
        return view;
    }

    /** Returns false if the plugin has no view, so that opening it has made its {@link Storage#repairs}. */
    public boolean isView() {
        return view != files;
    }

    /** Returns whether there is no data, and no sign that there has been any. */
    public boolean isEmpty() {
        return lostState().isEmpty() && IntegrityCheck.isEmpty(view);
    }

    private ValueStore valueStore() {
        return isOpen ? view.values() : StoredValues.withoutOpening(files);
    }

    /** Returns the storage to read, unless damage prevents opening it. */
    public Optional<Storage> storage() {
        return isOpen ? Optional.of(view) : Optional.empty();
    }

    public MemberRecord values() {
        return values;
    }

    /** Returns the damage that was found without reading a snapshot or the log. */
    public List<Damage> findings() {
        return findings;
    }

    /** Returns the {@link #findings} that keep a server from using the data. */
    public List<Damage> lostState() {
        return findings.stream().filter(damage -> damage.cost() == Cost.STATE).toList();
    }

    /** Returns what can still be read. The log ends at its first damage, and a damaged value counts as absent. */
    public Optional<Storage> readable() {
        ValueStore intact = new IntactValues(valueStore());
        return isOpen
                ? Optional.of(new Parts(view, view.log(), view.snapshots(), intact))
                : files.archive()
                        .map(archive -> new Parts(
                                files,
                                new UnopenedLog(files.location(), Optional.of(archive)),
                                archive.snapshots(),
                                intact));
    }

    /** Returns the zxid in the name of the newest snapshot, or 0 if there is none or the names cannot be read. */
    long newestSnapshot() {
        return newestSnapshot;
    }

    private long findNewestSnapshot() {
        try {
            return readable()
                    .flatMap(data -> data.snapshots().zxids().stream().findFirst())
                    .orElse(0L);
        } catch (StorageException failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            return 0;
        }
    }

    /**
     * Ends the inspection, and opens the storage itself, which removes what a crash has left.
     *
     * @throws StorageException if the log no longer ends with the inspected record
     */
    public void openForWriting() {
        if (view != files) {
            long inspectedZxid = view.log().lastZxid();
            close();
            files.open();
            // After a failed fsync, the last records exist only until the page cache drops them.
            if (files.log().lastZxid() < inspectedZxid) {
                throw new StorageException(
                        "the log in " + files.location()
                                + " has lost an unacknowledged write during the startup. Start the server again",
                        null);
            }
        }
    }

    /** Closes the view. The storage keeps its locks. */
    @Override
    public void close() {
        if (view != files) {
            view.close();
        }
    }

    private record Parts(Storage wrapped, TransactionLog log, SnapshotStore snapshots, ValueStore values)
            implements ForwardingStorage {}

    private record IntactValues(ValueStore stored) implements ValueStore {
        @Override
        public byte @Nullable [] get(String name) {
            return StoredValues.ifIntact(stored, name);
        }

        @Override
        public void put(String name, byte[] value) {
            throw new IllegalStateException("an inspection changes nothing");
        }
    }
}
