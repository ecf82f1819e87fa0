package io.zookit.integrity;

import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The location of a member's storage files. Methods throw {@link StorageException} if the disk fails. */
public interface StorageLocation {
    /** Creates another unopened storage for this location. */
    Storage newStorage();

    /** Returns whether the data has been set aside too often recently. */
    boolean isAtRepairLimit();

    /** Returns why the data cannot be set aside or a new copy would not fit, as a phrase without paths. */
    Optional<String> obstacle();

    /**
     * Moves the files of the closed storage out of the way, and deletes nothing. After a crash or a failure, either nothing has
     * moved, or {@link #unfinishedSetAside} returns the values and another call completes the moves.
     *
     * @param keptValues the values that the new storage starts with
     * @return where the files are now
     */
    List<Path> setAside(Map<String, byte[]> keptValues);

    /** Returns the values of an interrupted {@link #setAside}, if there is one. */
    Optional<Map<String, byte[]>> unfinishedSetAside();

    /** Records durably that the new storage has the kept values. */
    void finishSetAside();

    /**
     * Records the origin of the history outside the storage, whose values may become unreadable.
     *
     * @throws io.zookit.spi.storage.StorageException if it cannot be written
     */
    void recordOrigin(long origin);

    /** Returns the recorded origin, or 0 if there is none or it is damaged. */
    long recordedOrigin();
}
