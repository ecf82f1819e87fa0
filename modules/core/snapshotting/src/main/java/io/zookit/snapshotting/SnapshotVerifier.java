package io.zookit.snapshotting;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies snapshots by reading them, and remembers the results. Unlike the check that a storage makes before it
 * purges, this one can be aborted. That matters because the consensus waits for a purge when the leader is lost. Not
 * thread-safe.
 */
final class SnapshotVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotVerifier.class);

    private final Storage storage;
    private final BooleanSupplier aborted;
    private final Set<Long> valid = new HashSet<>();
    private final Set<Long> corrupt = new HashSet<>();

    SnapshotVerifier(Storage storage, BooleanSupplier aborted) {
        this.storage = storage;
        this.aborted = aborted;
    }

    /**
     * Verifies snapshots until enough are valid.
     *
     * @param newestFirst the zxids of all snapshots
     * @return the number of valid snapshots found, at most {@code count}
     * @throws CancellationException if the check was aborted
     */
    int verify(List<Long> newestFirst, int count) {
        valid.retainAll(newestFirst);
        corrupt.retainAll(newestFirst);
        int found = 0;
        for (int i = 0; i < newestFirst.size() && found < count; i++) {
            long zxid = newestFirst.get(i);
            if (!valid.contains(zxid) && !corrupt.contains(zxid)) {
                read(zxid);
            }
            found += valid.contains(zxid) ? 1 : 0;
        }
        checkAborted();
        return found;
    }

    private void read(long zxid) {
        StorageException unreadable = SnapshotStore.verify(storage.snapshots(), zxid, this::checkAborted)
                .orElse(null);
        if (unreadable == null) {
            valid.add(zxid);
        } else {
            corrupt.add(zxid);
            LOG.error(
                    "Cannot read the snapshot of zxid {}; it does not count toward the retained snapshots: {}",
                    Zxid.text(zxid),
                    unreadable.getMessage());
        }
    }

    /** Returns the snapshots that could not be read. */
    Set<Long> corrupt() {
        return Set.copyOf(corrupt);
    }

    /** Makes the next check read the unreadable snapshots again, in case the failure was temporary. */
    void retryCorrupt() {
        corrupt.clear();
    }

    /** Makes the next check read all snapshots again. */
    void forget() {
        valid.clear();
    }

    /** Throws a {@link CancellationException} if the purge was aborted. */
    void checkAborted() {
        if (aborted.getAsBoolean()) {
            throw new CancellationException();
        }
    }
}
