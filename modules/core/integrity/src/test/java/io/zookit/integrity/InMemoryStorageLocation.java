package io.zookit.integrity;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A site whose data is set aside by starting another {@link MemoryStorage}. */
final class InMemoryStorageLocation implements StorageLocation {
    static final List<Path> OLD_FILES = List.of(Path.of("old"));

    MemoryStorage current = new MemoryStorage();
    boolean atRepairLimit;

    /** The kept values of a repair that has not been finished. */
    Map<String, byte[]> unfinished;

    boolean movesFail;
    long origin;

    /** Opens the current storage as a server does at startup. */
    DataRepair open(IntegrityOptions options) {
        DataRepair repair = new DataRepair(current, this, options);
        repair.open();
        var unused = repair.recover(() -> "the state");
        return repair;
    }

    @Override
    public Storage newStorage() {
        return current;
    }

    @Override
    public boolean isAtRepairLimit() {
        return atRepairLimit;
    }

    @Override
    public Optional<String> obstacle() {
        return Optional.empty();
    }

    @Override
    public List<Path> setAside(Map<String, byte[]> keptValues) {
        assertFalse(current.open, "the files of an open storage cannot be moved");
        if (movesFail) {
            throw new StorageException("the directory is busy", null);
        }
        unfinished = keptValues;
        current = new MemoryStorage();
        return OLD_FILES;
    }

    @Override
    public Optional<Map<String, byte[]>> unfinishedSetAside() {
        return Optional.ofNullable(unfinished);
    }

    @Override
    public void recordOrigin(long value) {
        origin = value;
    }

    @Override
    public long recordedOrigin() {
        return origin;
    }

    @Override
    public void finishSetAside() {
        unfinished = null;
    }
}
