package io.zookit.integrity;

import io.zookit.model.Zxid;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background check of a running server. It reads the files that a restart needs. If one is damaged or missing, the
 * server writes a new snapshot from memory, so that a restart no longer needs that file. Not thread-safe.
 */
public final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    /** A busy server may append to the damaged file after a snapshot has started, so one snapshot may not be enough. */
    private static final int SNAPSHOTS_MAX = 3;

    private static final int READS_MAX = 5;

    private final DataRepair repair;
    private final Storage storage;
    private final LongSupplier takeSnapshot;
    private final Runnable checkAborted;

    /** The end of the log when damage was found in it, until a snapshot needs only newer log files; otherwise 0. */
    private long damagedLogZxid;

    /**
     * @param takeSnapshot writes a new snapshot and returns its zxid, or throws a {@link ServerBusyException}
     * @param checkAborted runs for each record, and may throw an exception to abort the check
     */
    public Scrubber(DataRepair repair, LongSupplier takeSnapshot, Runnable checkAborted) {
        this.repair = repair;
        this.storage = repair.storage();
        this.takeSnapshot = takeSnapshot;
        this.checkAborted = checkAborted;
    }

    /**
     * Checks the files once, and replaces damaged ones.
     *
     * @param throttle runs for each record until damage is suspected, in place of {@code checkAborted}
     * @return false if damage remains although new snapshots were written
     */
    public boolean run(Runnable throttle) {
        try {
            List<String> rewritten = repair.rewriteValues();
            if (!rewritten.isEmpty()) {
                repair.damageFound();
                LOG.warn(
                        "Rewrote the corrupt or missing values {} in {}. Check the disk",
                        rewritten,
                        storage.location());
            }
            Optional<Damage> damage = findDamage(throttle).isEmpty() ? Optional.empty() : confirm();
            repair.atRisk(damage.isPresent());
            boolean intact = damage.isEmpty() || replace(damage.get());
            if (damage.isEmpty() && damagedLogZxid != 0) {
                snapshot();
            }
            repair.checked();
            return intact;
        } catch (StorageException | ServerBusyException failure) {
            repair.atRisk(true);
            LOG.error(
                    "Cannot check or replace the files in {}: {}. Do not restart this server; the check is retried",
                    storage.location(),
                    failure.getMessage());
            return true;
        }
    }

    /** Writes snapshots until a restart no longer needs the damaged file, and returns whether that has succeeded. */
    private boolean replace(Damage damage) {
        repair.damageFound();
        LOG.warn("A file that a restart needs is corrupt: {}. Writing a new snapshot", damage.description());
        damagedLogZxid = damage.cost() == Damage.Cost.STATE ? storage.log().lastZxid() : 0;
        if (damagedLogZxid != 0) {
            makeLogDetectDamage();
        }
        for (int attempt = 1; attempt <= SNAPSHOTS_MAX; attempt++) {
            long zxid = snapshot();
            if ((damagedLogZxid == 0 || attempt == SNAPSHOTS_MAX) && confirm().isEmpty()) {
                repair.atRisk(false);
                LOG.warn(
                        "The snapshot of zxid {} replaces the corrupt file, and no data is lost. Check the disk",
                        Zxid.text(zxid));
                return true;
            }
        }
        LOG.error(
                "The files in {} are still corrupt after {} snapshots. Back up the data before you restart this server",
                storage.location(),
                SNAPSHOTS_MAX);
        return false;
    }

    /**
     * Takes a snapshot, and rolls a damaged log file over. Later writes must not go to a file that may have been deleted, and
     * history queries cannot read past the damage.
     */
    private long snapshot() {
        long zxid = takeSnapshot.getAsLong();
        if (damagedLogZxid != 0
                && SnapshotStore.verify(storage.snapshots(), zxid, checkAborted).isEmpty()) {
            boolean rolledOver = repair.log().leaveCurrentFile(zxid);
            if (rolledOver
                    || storage.archive()
                            .map(archive -> hasNewFileFor(zxid, archive))
                            .orElse(true)) {
                damagedLogZxid = 0;
            }
        }
        return zxid;
    }

    /** Reads the open log, so that it detects the damage and starts a new file. */
    private void makeLogDetectDamage() {
        List<Long> snapshots = storage.snapshots().zxids();
        try (LogReader reader = storage.log().read(snapshots.isEmpty() ? 0 : snapshots.get(0))) {
            while (reader.next() && reader.zxid() < damagedLogZxid) {
                checkAborted.run();
            }
        } catch (StorageException expected) {
            LOG.debug("The open log confirms the corruption: {}", expected.getMessage());
        }
    }

    private boolean hasNewFileFor(long snapshotZxid, StorageArchive archive) {
        return archive.segments().stream()
                .anyMatch(file -> file.firstZxid() > damagedLogZxid && file.firstZxid() <= snapshotZxid + 1);
    }

    /** Returns damage only if no purge or truncation during the read can explain it. */
    private Optional<Damage> confirm() {
        for (int attempt = 0; attempt < READS_MAX; attempt++) {
            List<Object> before = fileSet();
            Optional<Damage> damage = findDamage(checkAborted);
            if (damage.isEmpty() || before.equals(fileSet())) {
                return damage;
            }
        }
        throw new CancellationException("the files keep changing");
    }

    /** Returns a value that changes when files are purged or truncated, or a snapshot is added. */
    private List<Object> fileSet() {
        return List.of(
                repair.log().truncations(),
                IntegrityCheck.firstFileZxid(storage),
                storage.snapshots().zxids());
    }

    private Optional<Damage> findDamage(Runnable progress) {
        long durableZxid = storage.log().lastZxid() == 0
                ? repair.log().baseZxid()
                : storage.log().lastZxid();
        try (Storage view = storage.readOnlyView().orElse(null)) {
            if (view != null) {
                view.open();
            }
            IntegrityCheck check = new IntegrityCheck(view == null ? storage : view, repair.options());
            return check.endsBefore(durableZxid)
                    .or(() -> check.state(progress).stream().findFirst());
        } catch (StorageException unreadable) {
            // A restart would fail too, for example because a file's permissions have changed.
            return Optional.of(new Damage(Damage.Cost.STATE, String.valueOf(unreadable.getMessage())));
        }
    }
}
