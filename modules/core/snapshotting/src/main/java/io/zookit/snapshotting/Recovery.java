package io.zookit.snapshotting;

import io.zookit.integrity.SnapshotDigestCheck;
import io.zookit.integrity.StateReader;
import io.zookit.model.Zxid;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tree.BrokenSnapshotException;
import io.zookit.tree.DataTree;
import io.zookit.tree.Outcome;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the state by loading the newest valid snapshot and replaying the transaction log that follows the snapshot.
 * At startup this runs before any client is served. A gap in the history, or a log without the snapshot that it builds
 * on, fails the recovery, so the server never serves a state that lacks acknowledged writes.
 *
 * @param <S> the receiver of the sessions
 */
public final class Recovery<S extends RecoveredSessions> {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private final Storage storage;
    private final TreeOptions treeOptions;
    private final ServerClock clock;
    private final RecoveryProgress progress;
    private final ThreadFactory threads;
    private final Function<DataTree, S> newSessions;
    private RecoveryListener listener = new LoggingListener();

    private DigestComparison digests = new DigestComparison(true);

    /** The zxid from which the tree is exact, so that its digest can be compared. A fuzzy snapshot makes earlier digests differ. */
    private long firstComparableZxid;

    private boolean fromBlocks;

    /**
     * Prepares a recovery.
     *
     * @param threads creates the thread that builds a large tree while the caller reads the storage
     * @param newSessions creates the receiver of the sessions, for a tree that has been loaded from a snapshot
     */
    public Recovery(
            Storage storage,
            TreeOptions treeOptions,
            ServerClock clock,
            RecoveryProgress progress,
            ThreadFactory threads,
            Function<DataTree, S> newSessions) {
        this.storage = storage;
        this.treeOptions = treeOptions;
        this.clock = clock;
        this.progress = progress;
        this.threads = threads;
        this.newSessions = newSessions;
    }

    /** Reports the findings to a listener instead of the log. */
    public void reportTo(RecoveryListener other) {
        listener = other;
    }

    /**
     * The result of a recovery.
     *
     * @param lastZxid the newest zxid, or 0 for an empty storage
     * @param snapshotZxid the zxid of the loaded snapshot, or 0 if there was none
     * @param fromBlocks whether that snapshot was stored as blocks
     * @param replayed the number of transactions replayed from the log
     * @param replayedBytes the total size of these transactions
     * @param firstReplayedMillis the time of the first of them, or {@link Long#MAX_VALUE}
     * @param snapshotMillis the time taken to load the snapshot
     * @param tookMillis the total recovery time
     * @param inStep whether the tree matches the digests recorded in the storage
     * @param mismatchZxid the zxid since which it has not matched them, or 0
     */
    public record Recovered<S extends RecoveredSessions>(
            DataTree tree,
            S sessions,
            long lastZxid,
            long snapshotZxid,
            boolean fromBlocks,
            long replayed,
            long replayedBytes,
            long firstReplayedMillis,
            long snapshotMillis,
            long tookMillis,
            boolean inStep,
            long mismatchZxid) {
        /** Returns a one-line summary for the server log. */
        public String text() {
            // Avoids String.format, whose first call loads locale data and takes a tenth of the startup time.
            return "zxid 0x" + Long.toHexString(lastZxid) + ", " + tree.nodeCount() + " znodes, " + sessions.size()
                    + " sessions (snapshot 0x" + Long.toHexString(snapshotZxid) + ", " + replayed
                    + " transactions replayed) in " + tookMillis + " ms";
        }
    }

    /**
     * Recovers the state from the storage. A snapshot that the preloader has loaded is not read again.
     *
     * @throws CorruptStorageException if the history has a gap or its beginning is missing
     * @throws StorageException if a read fails and the readable data is incomplete
     */
    public Recovered<S> recover(SnapshotPreloader preloader) {
        long startMillis = clock.monotonicMillis();
        return SnapshotDigestCheck.recover(
                digestCheck -> recover(preloader.take(), Long.MAX_VALUE, digestCheck, startMillis));
    }

    /** Recovers the transactions up to a zxid, and those that the snapshot may contain. The rest of the log is only read. */
    public Recovered<S> recoverUpTo(long lastZxid) {
        long startMillis = clock.monotonicMillis();
        return SnapshotDigestCheck.recover(digestCheck -> recover(null, lastZxid, digestCheck, startMillis));
    }

    /**
     * Loads one snapshot without the log.
     *
     * @throws CorruptStorageException if it is corrupt
     */
    public Recovered<S> loadSnapshot(long zxid) {
        long startMillis = clock.monotonicMillis();
        RecoveringState base = loadBase(zxid, null, SnapshotDigestCheck.rejecting());
        return result(base, clock.monotonicMillis() - startMillis, startMillis);
    }

    /** Applies the rest of the log to the tree and the sessions of this object's last result. */
    public void replayRest(Recovered<S> state) {
        try (LogReader reader = storage.log().read(state.tree().lastZxid())) {
            while (reader.next()) {
                int bytes = reader.record().remaining();
                apply(
                        state.tree(),
                        state.sessions(),
                        reader.zxid(),
                        decode(storage, reader.zxid(), reader.record()),
                        bytes);
            }
        }
    }

    private Recovered<S> recover(
            @Nullable SnapshotLoad preloaded, long lastZxid, SnapshotDigestCheck digestCheck, long startMillis) {
        listener.begins();
        digests = new DigestComparison(true);
        progress.begin(storage.log().lastZxid());
        StateReader reader = new StateReader(storage, listener::skippedSnapshot);
        RecoveringState base = reader.loadSnapshot(zxid -> loadBase(zxid, preloaded, digestCheck))
                .orElseGet(() -> new RecoveringState(new DataTree(treeOptions), 0));
        long snapshotMillis = clock.monotonicMillis() - startMillis;
        replay(reader, base, Math.max(lastZxid, firstComparableZxid), digestCheck);
        return result(base, snapshotMillis, startMillis);
    }

    private Recovered<S> result(RecoveringState base, long snapshotMillis, long startMillis) {
        long lastZxid = base.tree.lastZxid();
        return new Recovered<>(
                base.tree,
                base.sessions,
                lastZxid,
                base.zxid,
                fromBlocks,
                base.replayed,
                base.replayedBytes,
                base.firstReplayedMillis,
                snapshotMillis,
                clock.monotonicMillis() - startMillis,
                digests.isInStep(),
                digests.mismatches() == 0 ? 0 : digests.mismatchZxid());
    }

    /** The state from a snapshot, and the totals of the log that has been replayed on top of it. */
    private final class RecoveringState {
        final DataTree tree;
        final S sessions;
        final long zxid;
        long replayed;
        long replayedBytes;
        long firstReplayedMillis = Long.MAX_VALUE;

        RecoveringState(DataTree tree, long zxid) {
            this.tree = tree;
            this.sessions = newSessions.apply(tree);
            this.zxid = zxid;
        }
    }

    private RecoveringState loadBase(long zxid, @Nullable SnapshotLoad preloaded, SnapshotDigestCheck digestCheck) {
        progress.snapshot(zxid);
        SnapshotLoad load = preloaded != null && preloaded.zxid == zxid ? preloaded : load(zxid, digestCheck);
        fromBlocks = load.fromBlocks();
        firstComparableZxid = load.exactFrom();
        digests.restart(load.isComparable(), 0);
        digestCheck.accepted().ifPresent(mismatch -> {
            listener.acceptedMismatch(mismatch);
            digests.restart(false, zxid);
        });
        RecoveringState base = new RecoveringState(load.tree, zxid);
        load.sessions.forEach(session -> base.sessions.add(session.id(), session.timeoutMillis()));
        return base;
    }

    private SnapshotLoad load(long zxid, SnapshotDigestCheck digestCheck) {
        try (SnapshotLoad load = new SnapshotLoad(zxid, treeOptions, progress, threads, digestCheck)) {
            storage.snapshots().read(zxid, load);
            load.finish();
            return load;
        } catch (BrokenSnapshotException | WireFormatException malformed) {
            throw new CorruptStorageException(
                    "snapshot of " + Zxid.text(zxid) + ": " + malformed.getMessage(), malformed);
        }
    }

    private void replay(StateReader reader, RecoveringState base, long lastZxid, SnapshotDigestCheck digestCheck) {
        try (RecoveryApplier applier = new RecoveryApplier(threads)) {
            try {
                reader.replay((zxid, record) -> {
                    if (zxid <= lastZxid) {
                        submit(applier, base, zxid, record);
                    }
                });
            } catch (StorageException failure) {
                // The next attempt uses the rejected snapshot, which may not need this part of the log.
                if (!failure.isDamage() || (digestCheck.hasRejected() && failure instanceof CorruptStorageException)) {
                    throw failure;
                }
                listener.damagedLog(failure);
            }
            applier.finish();
        }
    }

    private void submit(RecoveryApplier applier, RecoveringState base, long zxid, ByteBuffer record) {
        int bytes = record.remaining();
        LoggedTxn logged = decode(storage, zxid, record);
        applier.add(() -> apply(base.tree, base.sessions, zxid, logged, bytes), 1, bytes);
        if (base.replayed == 0) {
            base.firstReplayedMillis = logged.header().timeMillis();
        }
        base.replayed++;
        base.replayedBytes += bytes;
        progress.transaction(zxid);
    }

    /** Decodes a log record, or throws a {@link CorruptStorageException}. */
    public static LoggedTxn decode(Storage storage, long zxid, ByteBuffer record) {
        try {
            return TxnCodec.read(new JuteReader(record));
        } catch (WireFormatException malformed) {
            throw new CorruptStorageException(storage.location() + ": the record of " + Zxid.text(zxid)
                    + " is not a valid transaction: " + malformed.getMessage());
        }
    }

    private void apply(DataTree tree, S sessions, long zxid, LoggedTxn logged, int recordBytes) {
        Outcome outcome = tree.apply(logged.header(), logged.txn(), TreeListener.NONE);
        sessions.replayed(logged.header(), logged.txn(), recordBytes, outcome);
        LoggedTxn.Digest recorded = logged.digest();
        if (recorded != null
                && recorded.version() == LoggedTxn.Digest.CURRENT_VERSION
                && treeOptions.digestEnabled()
                && zxid >= firstComparableZxid) {
            long computed = tree.digest();
            listener.compared(zxid, recorded.value(), computed, digests.diverges(zxid, recorded, computed));
        }
    }

    private static final class LoggingListener implements RecoveryListener {
        @Override
        public void skippedSnapshot(StorageException failure) {
            LOG.warn("A snapshot is corrupt or unreadable, trying an older one: {}", failure.getMessage());
        }

        @Override
        public void acceptedMismatch(String mismatch) {
            LOG.error(
                    "Digest mismatch in the {}. Using it, because its checksums are valid and no older snapshot can replace it."
                            + " The data or the digest is wrong; see \"Digest mismatch\" in the runbook",
                    mismatch);
        }

        @Override
        public void compared(long zxid, long recorded, long computed, boolean diverged) {
            if (diverged) {
                LOG.error(
                        "digest mismatch after {}: logged {}, computed {}. The recovered data differs from the data at the time of that transaction",
                        Zxid.text(zxid),
                        recorded,
                        computed);
            }
        }
    }
}
