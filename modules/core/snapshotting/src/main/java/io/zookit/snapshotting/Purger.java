package io.zookit.snapshotting;

import io.zookit.jobs.JobRunner;
import io.zookit.jobs.Worker;
import io.zookit.model.Zxid;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageInventory;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old snapshots and log files according to a {@link RetentionPolicy}, and reports where the history starts. A
 * purge runs after each snapshot. If the storage has a {@link StorageInventory}, a worker also purges periodically,
 * because history expires and the disk fills without a snapshot too. A failure only wastes disk space. Thread-safe.
 */
public final class Purger {
    private static final Logger LOG = LoggerFactory.getLogger(Purger.class);
    private static final long INTERVAL_MILLIS = 5_000;

    /** The worker lists the directory less often as it grows, so that an idle server's load does not depend on its age. */
    private static final int LOG_FILES_PER_INTERVAL = 100;

    /** Without automatic purges, the worker only notices what another process has deleted, which is not urgent. */
    private static final int RUNS_TO_SKIP_WITHOUT_PURGES = 5;

    /** A single failure is not reported, because another process may have purged the same files. */
    private static final int FAILURES_TO_REPORT = 2;

    private final Storage storage;
    private final RetentionPolicy policy;
    private final ServerClock clock;
    private final PersistenceMetrics metrics;
    private final LongPredicate releaseLog;

    /** Held during a purge; guards the verifier. */
    private final Object purgeLock = new Object();

    private final SnapshotVerifier verifier;
    private final HistoryStart historyStart;
    private final AtomicLong deletionFailures = new AtomicLong();
    private final AtomicLong reclaimFailures = new AtomicLong();

    /** Whether a failure has been logged, and no run has succeeded since. */
    private volatile boolean failing;

    /** The number of periodic runs that need not look at the files. */
    private final AtomicInteger runsToSkip = new AtomicInteger();

    private final Worker worker = new Worker();
    private volatile boolean suspended;

    /** Whether the last purge was skipped or did not complete, so that it must be repeated. */
    private volatile boolean postponed;

    private volatile long floorBytes;
    private volatile long nextSnapshotBytes;
    private volatile long newestSnapshotBytes;

    /** @param releaseLog see {@link io.zookit.integrity.DataRepair#releaseLog} */
    public Purger(
            Storage storage,
            RetentionPolicy policy,
            ServerClock clock,
            PersistenceMetrics metrics,
            LongPredicate releaseLog) {
        this.releaseLog = releaseLog;
        this.storage = storage;
        this.policy = policy;
        this.clock = clock;
        this.metrics = metrics;
        this.verifier = new SnapshotVerifier(storage, () -> suspended);
        this.historyStart = new HistoryStart(storage);
    }

    /** Starts the periodic work. */
    public void start(JobRunner workers) {
        worker.start(workers, "purge", this::periodicRun);
    }

    private long periodicRun() {
        boolean maySkip = runsToSkip.getAndUpdate(runs -> Math.max(0, runs - 1)) > 0;
        boolean needsRetry = failing || (!suspended && postponed);
        if (maySkip && !needsRetry) {
            attempt(this::reclaimSpace);
        } else {
            purgeAndReport(/* afterSnapshot= */ false);
        }
        return INTERVAL_MILLIS;
    }

    /**
     * Sets the free space that a purge must provide.
     *
     * @param floor the free space below which writes are rejected
     * @param snapshot the space that the next snapshot, or the rest of the current one, needs
     */
    public void needSpace(long floor, long snapshot) {
        floorBytes = floor;
        nextSnapshotBytes = snapshot;
    }

    /** Makes the worker purge now. */
    public void wake() {
        runsToSkip.set(0);
        worker.wake();
    }

    /** Returns the size of the newest snapshot at the last purge, or 0 if it is unknown. */
    public long newestSnapshotBytes() {
        return newestSnapshotBytes;
    }

    /** Purges on the calling thread, which has just completed a snapshot. */
    void afterSnapshot() {
        purgeAndReport(/* afterSnapshot= */ true);
    }

    /**
     * Keeps a number of valid snapshots and the log that they need, regardless of the policy. Runs on the calling thread.
     *
     * @throws CancellationException if purging is suspended
     */
    public void purgeNow(int count) {
        synchronized (purgeLock) {
            // The remaining snapshots may become the only copy of the data, so an earlier check is not enough.
            verifier.forget();
            purgeByCount(count);
        }
        reportHistoryStart();
        reclaimSpace();
    }

    /** Applies the policy on the calling thread.  */
    public void purgeNow() {
        synchronized (purgeLock) {
            if (policy.snapshots() > 0) {
                purge(true);
            }
        }
        reportHistoryStart();
        reclaimSpace();
    }

    private void purgeAndReport(boolean afterSnapshot) {
        // A purge that fails may have deleted something, or may need the space of earlier deletions.
        boolean purged = attempt(() -> {
            synchronized (purgeLock) {
                if (afterSnapshot) {
                    verifier.retryCorrupt();
                    failing = false;
                }
                if (policy.purges()) {
                    purge(afterSnapshot);
                } else if (!suspended && storage.inventory().isPresent()) {
                    // A cleanup job deletes snapshots but no retired log files, which are useless without their
                    // snapshot.
                    storage.log().purgeBefore(0);
                }
            }
            // A role change waits for the snapshot thread.
            if (!afterSnapshot || !suspended) {
                reportHistoryStart();
            }
        });
        if ((afterSnapshot || attempt(this::reclaimSpace)) && purged) {
            failing = false;
        }
    }

    /** Returns whether a step has succeeded. Logs only the first of consecutive failures. */
    private boolean attempt(Runnable step) {
        try {
            step.run();
            return true;
        } catch (CancellationException leaderLost) {
            LOG.debug("Purge postponed because the server has lost its leader or is stopping");
        } catch (RuntimeException failure) {
            if (!failing) {
                LOG.error("Failed to purge or list older snapshots and transaction logs; retrying later", failure);
            }
            failing = true;
        }
        return false;
    }

    private void purge(boolean afterSnapshot) {
        postponed = true;
        if (suspended) {
            return;
        }
        // A repair may have replaced the storage, so the inventory is not kept.
        StorageInventory files = storage.inventory().orElse(null);
        if (files != null) {
            countFailures(deletionFailures, () -> purgeByPlan(files, afterSnapshot));
        } else if (afterSnapshot) {
            countFailures(deletionFailures, () -> purgeByCount(policy.snapshots()));
        }
        postponed = false;
    }

    /** Lets the storage reclaim unused space. May take long, so it runs neither under the purge lock nor on the snapshot thread. */
    private void reclaimSpace() {
        storage.inventory().ifPresent(files -> countFailures(reclaimFailures, files::reclaimSpace));
    }

    /** Runs a step, and updates the number of its consecutive failures. */
    private void countFailures(AtomicLong failures, Runnable step) {
        try {
            step.run();
            failures.set(0);
        } catch (CancellationException aborted) {
            throw aborted;
        } catch (RuntimeException failure) {
            failures.incrementAndGet();
            throw failure;
        } finally {
            metrics.purgeFailing(Math.max(deletionFailures.get(), reclaimFailures.get()) >= FAILURES_TO_REPORT);
        }
    }

    /** Reads the disk without the purge lock, because a role change waits for that lock. */
    private void reportHistoryStart() {
        StorageInventory files = storage.inventory().orElse(null);
        if (files != null) {
            synchronized (historyStart) {
                List<Long> logFiles = files.logFiles();
                metrics.historyStart(historyStart.millis(logFiles));
                int minimum = policy.purges() || logFiles.isEmpty() ? 0 : RUNS_TO_SKIP_WITHOUT_PURGES;
                runsToSkip.set(Math.max(minimum, logFiles.size() / LOG_FILES_PER_INTERVAL));
            }
        }
    }

    /** Keeps the whole log while there are too few valid snapshots, so that recovery can do without one of them. */
    private void purgeByCount(int count) {
        List<Long> zxids = storage.snapshots().zxids();
        int valid = verifier.verify(zxids, count);
        StorageInventory inventory = storage.inventory().orElse(null);
        if (valid == count && inventory != null) {
            Set<Long> corrupt = verifier.corrupt();
            long base = zxids.stream()
                    .filter(zxid -> !corrupt.contains(zxid))
                    .toList()
                    .get(count - 1);
            delete(inventory, new TreeSet<>(zxids).headSet(base, false), inventory.logFiles(), base);
        } else if (valid > 0) {
            long oldest = storage.snapshots().retain(count);
            if (valid == count) {
                storage.log().purgeBefore(oldest + 1);
            }
        }
    }

    private void purgeByPlan(StorageInventory inventory, boolean afterSnapshot) {
        StoredFiles files = StoredFiles.list(storage.snapshots(), inventory, verifier::checkAborted);
        Map.Entry<Long, StoredFiles.Snapshot> newest = files.snapshots().lastEntry();
        newestSnapshotBytes = newest == null ? 0 : newest.getValue().bytes();
        boolean coversLog = newest != null && storage.log().lastZxid() <= newest.getKey();
        if (coversLog) {
            // The next transaction can start a new file, so the plan may free the current one too.
            files.logBytes().putIfAbsent(files.snapshots().lastKey() + 1, 0L);
        }
        List<Volume> volumes = Volume.of(storage.freeSpace(), floorBytes, nextSnapshotBytes);
        // Verification reads whole snapshots, so a first plan shows whether there is anything to delete.
        PurgePlan unverifiedPlan = plan(files, volumes);
        if (!afterSnapshot && unverifiedPlan.freedBytes() == 0) {
            return;
        }
        if (unverifiedPlan.isForced() && unverifiedPlan.freedBytes() > 0) {
            // The remaining snapshot may become the only copy of the data, so an earlier check is not enough.
            verifier.forget();
        }
        verifier.verify(List.copyOf(files.snapshots().descendingKeySet()), policy.snapshots());
        PurgePlan plan = plan(files, volumes);
        if (plan.isForced() && plan.freedBytes() > 0) {
            LOG.warn(
                    "Low disk space in {}: {}. Deleting everything before the snapshot of zxid {},"
                            + " which leaves less than autopurge.snapRetainCount specifies. Enlarge the volume",
                    storage.location(),
                    volumes.stream().map(Volume::describe).collect(Collectors.joining("; ")),
                    Zxid.text(plan.base()));
            if (coversLog && plan.base() == files.snapshots().lastKey()) {
                // A log that has been written since then ends its file with the next transaction.
                var _ = releaseLog.test(plan.base());
            }
        }
        delete(inventory, plan.deletedSnapshots(), files.logBytes().keySet(), plan.base());
    }

    /**
     * Deletes snapshots, and the log up to the snapshot {@code base}. It proceeds file by file from the oldest, so that a role change
     * waits for one deletion only, and each remaining snapshot keeps its log.
     */
    private void delete(
            StorageInventory inventory, NavigableSet<Long> snapshots, Collection<Long> logFiles, long base) {
        for (long firstZxid : logFiles) {
            if (firstZxid <= base) {
                deleteSnapshots(inventory, snapshots.headSet(firstZxid - 1, false));
                storage.log().purgeBefore(firstZxid);
            }
        }
        deleteSnapshots(inventory, snapshots);
        if (base != PurgePlan.KEEP_LOG) {
            storage.log().purgeBefore(base + 1);
        }
    }

    /** Deletes snapshots, and removes them from the set. */
    private void deleteSnapshots(StorageInventory inventory, NavigableSet<Long> snapshots) {
        verifier.checkAborted();
        for (Long zxid = snapshots.pollFirst(); zxid != null; zxid = snapshots.pollFirst()) {
            inventory.deleteSnapshot(zxid);
            verifier.checkAborted();
        }
    }

    private PurgePlan plan(StoredFiles files, List<Volume> volumes) {
        // Only thinning needs the value, and a storage may have to read log files for it.
        long unbrokenFrom = files.snapshots().size() > policy.snapshots() + 1L
                ? storage.log().unbrokenFrom()
                : 0;
        return new PurgePlan(files, verifier.corrupt(), unbrokenFrom, policy, volumes, clock.wallMillis());
    }

    /** Aborts a purge in progress, waits for its end, and prevents purges until {@link #resume} is called. */
    public void suspend() {
        suspended = true;
        synchronized (purgeLock) {
            // While purging is suspended, a leader's snapshot may replace one that could not be read.
            verifier.retryCorrupt();
        }
    }

    public void resume() {
        suspended = false;
    }

    /** Stops the worker and waits for it. */
    public void close() {
        suspend();
        worker.stop();
    }
}
