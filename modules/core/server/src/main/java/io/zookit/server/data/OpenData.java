package io.zookit.server.data;

import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.LostLog;
import io.zookit.storagehost.layout.StorageLocks;
import io.zookit.storagehost.layout.StoredData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The data of a {@link DataDirectory}, opened by a tool. When it is closed, each new file gets the owner of its directory. Not thread-safe. */
public final class OpenData implements AutoCloseable {
    /** How the data is opened. Only {@link #WRITABLE} changes files, or uses the storage's wrappers. */
    public enum Access {
        /** Takes no lock if the storage has a read-only view, so a server may be running. Damage is reported by {@link #inspected}. */
        UNLOCKED,
        /** Takes the lock. Damage, including a {@link LostLog}, is reported by {@link #inspected}. */
        DAMAGED,
        /** Takes the lock unless this user cannot write the files, and fails if damage prevents opening them. */
        INTACT,
        /** Opens the storage for writing, without any check of its data. */
        WRITABLE
    }

    private final DataDirectory directory;
    private final Storage files;
    private final CreatedFiles created;
    private @Nullable InspectedData inspected;

    OpenData(DataDirectory directory, Access access) {
        this.directory = directory;
        Storage loaded = (access == Access.WRITABLE ? directory : directory.withoutWrappers()).load();
        boolean createsNothing =
                access == Access.UNLOCKED && loaded.readOnlyView().isPresent();
        created = CreatedFiles.since(createsNothing ? List.of() : directory.roots());
        files = access == Access.DAMAGED ? new LostLog(directory.config()).asDamage(loaded) : loaded;
        IntegrityOptions options = IntegritySettings.of(directory.config());
        try {
            if (access == Access.WRITABLE) {
                files.open();
            } else if (access == Access.UNLOCKED || (access == Access.INTACT && isReadOnlyCopy())) {
                inspected = InspectedData.unlocked(files, options);
            } else {
                inspected = new InspectedData(files, options);
            }
            if (access == Access.INTACT) {
                var _ = storage();
            }
        } catch (RuntimeException failure) {
            close();
            created.removeEmpty();
            throw failure;
        }
    }

    /** Returns whether the files cannot be locked by this user, and are not locked by a server. */
    private boolean isReadOnlyCopy() {
        List<Path> folders = directory.folders();
        return !folders.stream().allMatch(Files::isWritable) && !directory.read(() -> StorageLocks.isHeld(folders));
    }

    /** Returns the open storage or a view of it, or throws the {@link StorageException} that prevents opening it. */
    public Storage storage() {
        return inspected == null ? files : inspected.requireStorage();
    }

    /** Returns the plugin's storage, of which {@link #storage} may be a view. */
    public Storage files() {
        return files;
    }

    /** Returns whether {@link #storage} is a view that leaves the files unchanged. */
    public boolean isReadOnly() {
        return inspected != null && inspected.isView();
    }

    /** Returns the values and the damage of data that is not {@link Access#WRITABLE}. */
    public InspectedData inspected() {
        return Objects.requireNonNull(inspected);
    }

    /** If there is neither a log nor a snapshot, closes the storage and deletes what opening it has created. Returns whether it did. */
    public boolean discardIfEmpty() {
        if (!IntegrityCheck.isEmpty(storage())) {
            return false;
        }
        // A server may be writing the files of another storage.
        List<Path> own = new ArrayList<>(files.paths());
        own.addAll(directory.folders());
        if (directory.isFlat()) {
            // Without its value, the folder is not recognized yet.
            directory.roots().forEach(root -> own.add(StoredData.apacheFolder(root)));
        }
        try {
            close();
        } finally {
            created.removeBelow(own);
            created.removeIfEmpty(own.stream().map(StoredData::entryOf).toList());
        }
        return true;
    }

    @Override
    public void close() {
        try (files) {
            if (inspected != null) {
                inspected.close();
            }
        } finally {
            created.giveToOwners();
        }
    }
}
