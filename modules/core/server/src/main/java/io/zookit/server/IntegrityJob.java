package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.StorageKey;
import io.zookit.integrity.DataRepair;
import io.zookit.integrity.DataState;
import io.zookit.integrity.Scrubber;
import io.zookit.jobs.JobRunner;
import io.zookit.pipeline.Node;
import io.zookit.server.data.StorageFolders;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.NeededFiles;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the durable position of the log, preallocates an idle log, renews the {@link NeededFiles}, and runs the {@link Scrubber} slowly
 * enough that clients do not notice it. While a member waits for its repair, reads its files again.
 */
final class IntegrityJob implements JobRunner.Job {
    private static final Logger LOG = LoggerFactory.getLogger(IntegrityJob.class);

    /** Each save costs two fsyncs. */
    private static final long SAVE_MILLIS = 2_000;

    /** The pause between two checks of damaged files is at least this long, and a multiple of the time that one takes. */
    private static final long RECHECK_MILLIS = 5_000;

    private static final int RECHECK_IDLE_FACTOR = 10;

    /** The check pauses after working this long, so that it uses a tenth of one thread's time. */
    private static final long SLICE_MILLIS = 5;

    private static final long PAUSE_MILLIS = 45;

    /** Unless the interval is configured, it is at least this multiple of the time that a check takes with its pauses. */
    private static final int IDLE_FACTOR = 100;

    /** Snapshots that do not help must not fill the disk, so the interval doubles after each such attempt, this many times. */
    private static final int DOUBLINGS_MAX = 10;

    private final DataRepair repair;
    private final Node node;
    private final ServerClock clock;
    private final Scrubber scrubber;
    private final NeededFiles neededFiles;
    private final StorageFolders folders;
    private final Consumer<StorageException> onDirectoryReplaced;
    private final Runnable onDamageGone;
    private final long intervalMillis;
    private final boolean isIntervalAdaptive;

    private volatile boolean stopped;
    private long nextSaveMillis;
    private long zxidAtLastSave;
    private long nextScrubMillis;
    private long sliceEndMillis;
    private int consecutiveFailures;
    private long nextRecheckMillis = Long.MIN_VALUE;
    private long completedRepairs;

    /** Each of the two callbacks ends the job, and must stop the server on another thread. */
    IntegrityJob(
            Config config,
            DataRepair repair,
            StorageFolders folders,
            Node node,
            ServerClock clock,
            Consumer<StorageException> onDirectoryReplaced,
            Runnable onDamageGone) {
        this.onDirectoryReplaced = onDirectoryReplaced;
        this.onDamageGone = onDamageGone;
        this.repair = repair;
        this.node = node;
        this.clock = clock;
        this.folders = folders;
        if (node.isStandalone()) {
            repair.runsStandalone();
        }
        this.scrubber = new Scrubber(repair, node.administration()::rewriteSnapshot, this::checkAborted);
        this.intervalMillis = TimeUnit.SECONDS.toMillis(StorageKey.REPAIR_CHECK_INTERVAL_SECONDS.number(config));
        this.isIntervalAdaptive = !StorageKey.REPAIR_CHECK_INTERVAL_SECONDS.isSet(config);
        this.nextSaveMillis = clock.monotonicMillis() + SAVE_MILLIS;
        this.nextScrubMillis = intervalMillis == 0 ? Long.MAX_VALUE : clock.monotonicMillis() + intervalMillis;
        this.neededFiles = new NeededFiles(config);
        this.completedRepairs = completedRepairs();
    }

    @Override
    public void cancel() {
        stopped = true;
    }

    /** Records the final position. The pipeline must be closed. */
    @Override
    public void afterStop() {
        if (hasSameDirectories()) {
            repair.savePosition(true);
        }
    }

    @Override
    public long work() {
        savePositionIfDue();
        renewFiles();
        updateMarkerAfterRepair();
        if (!stopped && repair.state().awaitsRepair() && clock.monotonicMillis() >= nextRecheckMillis) {
            recheckDamagedFiles();
        }
        if (clock.monotonicMillis() >= nextScrubMillis) {
            scrub();
        }
        return stopped
                ? JobRunner.OVER
                : Math.max(1, Math.min(nextSaveMillis, nextScrubMillis) - clock.monotonicMillis());
    }

    /** Returns how often the data has been replaced, or -1 until the member has a complete copy. */
    private long completedRepairs() {
        return repair.state().isTrusted() ? repair.repairCount() : -1;
    }

    /** A job would take the marker that a repair has written for a snapshot. */
    private void updateMarkerAfterRepair() {
        long previous = completedRepairs;
        completedRepairs = completedRepairs();
        if (completedRepairs != previous && completedRepairs >= 0 && hasSameDirectories()) {
            folders.restore();
        }
    }

    private void savePositionIfDue() {
        if (clock.monotonicMillis() >= nextSaveMillis && hasSameDirectories()) {
            long zxid = repair.storage().log().lastZxid();
            repair.savePosition(node.isStandalone() && zxid != zxidAtLastSave);
            if (zxid == zxidAtLastSave) {
                preallocate();
            }
            zxidAtLastSave = zxid;
            nextSaveMillis = clock.monotonicMillis() + SAVE_MILLIS;
        }
    }

    private void preallocate() {
        try {
            repair.storage().log().preallocate();
        } catch (StorageException failure) {
            LOG.error(
                    "Cannot preallocate the transaction log: {}. The next write may stop the server."
                            + " Check the disk, and restart",
                    failure.getMessage());
        }
    }

    private void renewFiles() {
        if (!stopped && !repair.state().awaitsRepair()) {
            neededFiles.renewIfDue(repair.storage().log().lastZxid(), clock.wallMillis());
        }
    }

    /** Returns whether the data directories are still those that were opened. If not, stops the job and reports the replacement. */
    private boolean hasSameDirectories() {
        try {
            folders.requireSame(repair.state().awaitsRepair());
            return true;
        } catch (StorageException replaced) {
            if (!stopped) {
                stopped = true;
                onDirectoryReplaced.accept(replaced);
            }
            return false;
        }
    }

    private void recheckDamagedFiles() {
        boolean isFirst = nextRecheckMillis == Long.MIN_VALUE;
        long beganMillis = clock.monotonicMillis();
        try {
            // Ignoring the first result paces the restarts if only the startup finds the damage.
            if (hasSameDirectories() && folders.areComplete() && repair.recheck(this::checkStopped) && !isFirst) {
                stopped = true;
                onDamageGone.run();
            }
        } catch (CancellationException aborted) {
            LOG.debug("The check of the corrupt files has ended: {}", aborted.getMessage());
        } catch (RuntimeException failure) {
            LOG.warn("Cannot check the corrupt files again: {}. Retrying later", failure.toString());
        }
        long nowMillis = clock.monotonicMillis();
        nextRecheckMillis = nowMillis + Math.max(RECHECK_MILLIS, RECHECK_IDLE_FACTOR * (nowMillis - beganMillis));
    }

    private void scrub() {
        long beganMillis = clock.monotonicMillis();
        sliceEndMillis = beganMillis + SLICE_MILLIS;
        long delayMillis = intervalMillis;
        try {
            checkAborted();
            if (!hasSameDirectories()) {
                return;
            }
            folders.restore();
            consecutiveFailures = scrubber.run(this::throttle) ? 0 : Math.min(consecutiveFailures + 1, DOUBLINGS_MAX);
            delayMillis <<= consecutiveFailures;
            if (isIntervalAdaptive && repair.state() == DataState.OK) {
                delayMillis = Math.max(delayMillis, IDLE_FACTOR * (clock.monotonicMillis() - beganMillis));
            }
        } catch (CancellationException aborted) {
            LOG.debug("The check of the stored files is postponed: {}", aborted.getMessage());
        } catch (RuntimeException failure) {
            LOG.warn("The check of the stored files failed; retrying in {} ms", delayMillis, failure);
        }
        nextScrubMillis = clock.monotonicMillis() + delayMillis;
    }

    private void throttle() {
        checkAborted();
        if (clock.monotonicMillis() >= sliceEndMillis) {
            savePositionIfDue();
            renewFiles();
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            sliceEndMillis = clock.monotonicMillis() + SLICE_MILLIS;
        }
    }

    private void checkStopped() {
        if (stopped) {
            throw new CancellationException("the server is stopping");
        }
    }

    /** A member without a leader takes no snapshots, and its synchronization may replace the files. */
    private void checkAborted() {
        if (stopped || node.role() == Role.LOOKING) {
            throw new CancellationException("the server is not serving");
        }
    }
}
