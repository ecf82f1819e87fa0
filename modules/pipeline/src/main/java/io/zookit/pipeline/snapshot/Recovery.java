package io.zookit.pipeline.snapshot;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.log.Logged;
import io.zookit.session.SessionTable;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tree.BrokenSnapshotException;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeLoader;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the state back: the newest snapshot that can be read and is sound, then every transaction of the log after it. Runs on the start
 * thread, before anything is served. A hole in the history, or a log without its base, stops the start: nothing is ever served that is less
 * than what was acknowledged.
 */
public final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private final Storage storage;
    private final TreeOptions treeOptions;
    private final ServerClock clock;
    private final RecoveryProgress progress;
    private final ThreadFactory threads;
    private final DigestComparison digests = new DigestComparison(true);
    private final List<PassedOver> passedOver = new ArrayList<>();
    private long digestsCountFrom;

    /**
     * @param threads makes the thread that builds a large tree while the storage is read
     */
    public Recovery(
            Storage storage,
            TreeOptions treeOptions,
            ServerClock clock,
            RecoveryProgress progress,
            ThreadFactory threads) {
        this.storage = storage;
        this.treeOptions = treeOptions;
        this.clock = clock;
        this.progress = progress;
        this.threads = threads;
    }

    /**
     * What was brought back.
     *
     * @param lastZxid the newest zxid, 0 for an empty storage
     * @param snapshotZxid the zxid of the snapshot it began with, 0 for none
     * @param replayed transactions taken from the log
     * @param replayedBytes their bytes
     * @param snapshotMillis how long it took until the snapshot was there
     * @param tookMillis how long it took altogether
     * @param inStep whether the tree is the one that was recorded, as far as its digests tell
     */
    public record Recovered(
            DataTree tree,
            SessionTable<ClientConnection> sessions,
            long lastZxid,
            long snapshotZxid,
            long replayed,
            long replayedBytes,
            long snapshotMillis,
            long tookMillis,
            boolean inStep) {
        /** One line for the log. */
        public String text() {
            // Not by a format: the first one of a process brings in the data of locales, for a tenth of the time of a
            // start.
            return "zxid 0x" + Long.toHexString(lastZxid) + ", " + tree.nodeCount() + " znodes, " + sessions.size()
                    + " sessions (snapshot 0x" + Long.toHexString(snapshotZxid) + ", " + replayed
                    + " transactions replayed) in " + tookMillis + " ms";
        }
    }

    /**
     * @throws CorruptStorageException when the history has a hole or no beginning
     * @throws StorageException when the storage cannot be read, and what can be is not everything
     */
    public Recovered recover() {
        long began = clock.monotonicMillis();
        progress.begin(storage.log().lastZxid());
        Base base = newestSoundSnapshot();
        if (base == null) {
            base = new Base(new DataTree(treeOptions), new SessionTable<>(), 0);
        }
        long snapshotMillis = clock.monotonicMillis() - began;
        requireContinuation(base.zxid);
        Logged replayed = replay(base);
        long lastZxid = base.tree.lastZxid();
        return new Recovered(
                base.tree,
                base.sessions,
                lastZxid,
                base.zxid,
                replayed.transactions(),
                replayed.bytes(),
                snapshotMillis,
                clock.monotonicMillis() - began,
                digests.isInStep());
    }

    private record Base(DataTree tree, SessionTable<ClientConnection> sessions, long zxid) {}

    /**
     * A snapshot in whose place an older one is taken.
     *
     * @param unreadable why it could not be read, as when the disk fails; {@code null} when its content is damaged
     */
    private record PassedOver(long zxid, @Nullable StorageException unreadable) {
        /**
         * Whether it proves a transaction that the log may lack. Counter 0 is the start of an epoch, and none. But one that is there and cannot be
         * read may be a leader's, and stand for everything before that epoch.
         */
        boolean isProof() {
            return Zxid.counter(zxid) != 0 || unreadable != null;
        }
    }

    private @Nullable Base newestSoundSnapshot() {
        for (long zxid : storage.snapshots().zxids()) {
            progress.snapshot(zxid);
            try (TreeWork work = new TreeWork(threads)) {
                Loading loading = new Loading(new DataTree(treeOptions), new SessionTable<>(), work);
                storage.snapshots().read(zxid, loading);
                loading.finish(zxid);
                digestsCountFrom = loading.exactFrom;
                digests.restart(loading.digest != null || loading.exactFrom != 0);
                return new Base(loading.tree, loading.sessions, zxid);
            } catch (CorruptStorageException | BrokenSnapshotException damaged) {
                passedOver.add(new PassedOver(zxid, null));
                LOG.warn("snapshot of {} is damaged, trying an older one: {}", Zxid.text(zxid), damaged.getMessage());
            } catch (StorageException unreadable) {
                passedOver.add(new PassedOver(zxid, unreadable));
                LOG.warn(
                        "snapshot of {} cannot be read, trying an older one: {}",
                        Zxid.text(zxid),
                        unreadable.getMessage());
            }
        }
        return null;
    }

    /** The log has to go on where the snapshot ends, or begin at the beginning. */
    private void requireContinuation(long snapshotZxid) {
        long first = storage.log().firstZxid();
        boolean isBetween = passedOver.stream().anyMatch(each -> each.zxid > snapshotZxid && each.zxid < first);
        if (first != 0 && first > snapshotZxid && (isBetween || !Zxid.follows(first, snapshotZxid))) {
            throw refusal(
                    "the log begins with " + Zxid.text(first)
                            + ", but the newest sound snapshot ends with " + Zxid.text(snapshotZxid)
                            + ": what lies between is missing. Restore the missing files, or move this directory away to start empty");
        }
    }

    /** Says what is missing, or why it could not be read where that is the reason: then nothing need be restored. */
    private StorageException refusal(String missing) {
        CorruptStorageException refusal = new CorruptStorageException(storage.location() + ": " + missing);
        for (PassedOver each : passedOver) {
            if (each.unreadable != null) {
                each.unreadable.addSuppressed(refusal);
                return each.unreadable;
            }
        }
        return refusal;
    }

    private Logged replay(Base base) {
        Logged replayed = new Logged(0, 0);
        long previous = base.zxid;
        try (LogReader reader = storage.log().read(base.zxid);
                TreeWork work = new TreeWork(threads)) {
            while (reader.next()) {
                long zxid = reader.zxid();
                if (!Zxid.follows(zxid, previous)) {
                    throw new CorruptStorageException(storage.location() + ": the log goes from " + Zxid.text(previous)
                            + " to " + Zxid.text(zxid) + "; transactions are missing");
                }
                ByteBuffer record = reader.record();
                int bytes = record.remaining();
                LoggedTxn logged = decode(zxid, record);
                work.add(() -> replay(base, zxid, logged), bytes);
                replayed.add(bytes);
                progress.transaction(zxid);
                requireNothingBetween(previous, zxid);
                previous = zxid;
            }
            work.finish();
        }
        requireNothingBetween(previous, Long.MAX_VALUE);
        return replayed;
    }

    /** A snapshot that was passed over still proves, by its zxid, a transaction that the log may lack. */
    private void requireNothingBetween(long previous, long next) {
        for (PassedOver each : passedOver) {
            if (each.zxid > previous && each.zxid < next && each.isProof()) {
                throw refusal(
                        "the snapshot of " + Zxid.text(each.zxid)
                                + " is damaged, and the log goes from " + Zxid.text(previous)
                                + " past it without that transaction."
                                + " Restore the snapshot; in an ensemble, move this directory away and start: the others have everything");
            }
        }
    }

    private LoggedTxn decode(long zxid, ByteBuffer record) {
        try {
            return TxnCodec.read(new JuteReader(record));
        } catch (WireFormatException malformed) {
            throw new CorruptStorageException(storage.location() + ": the record of " + Zxid.text(zxid)
                    + " is no transaction: " + malformed.getMessage());
        }
    }

    private void replay(Base base, long zxid, LoggedTxn logged) {
        long sessionId = logged.header().sessionId();
        base.tree.apply(logged.header(), logged.txn(), TreeListener.NONE);
        if (logged.txn() instanceof Txn.CreateSession open) {
            base.sessions.add(sessionId, open.timeoutMillis());
        } else if (logged.txn() instanceof Txn.CloseSession) {
            base.sessions.remove(sessionId);
        }
        compareDigest(zxid, logged.digest(), base.tree.digest());
    }

    private void compareDigest(long zxid, LoggedTxn.@Nullable Digest recorded, long computed) {
        if (recorded != null
                && treeOptions.digestEnabled()
                && zxid >= digestsCountFrom
                && digests.comesApart(recorded, computed)) {
            LOG.error("digest mismatch after {}: logged {}, computed {}", Zxid.text(zxid), recorded.value(), computed);
        }
    }

    /** Takes a snapshot in. */
    private final class Loading implements SnapshotSink {
        private final DataTree tree;
        private final SessionTable<ClientConnection> sessions;
        private final TreeLoader loader;
        private final TreeWork work;
        private @Nullable Long digest;
        private long exactFrom;

        Loading(DataTree tree, SessionTable<ClientConnection> sessions, TreeWork work) {
            this.tree = tree;
            this.work = work;
            this.sessions = sessions;
            this.loader = tree.startLoad();
        }

        @Override
        public void session(long id, int timeoutMillis) {
            sessions.add(id, timeoutMillis);
        }

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            // The storage may use its buffer and its list again.
            byte[] bytes = TreeLoader.copyOf(data);
            List<Acl> entries = List.copyOf(acl);
            work.add(() -> loader.take(path, bytes, entries, stat), path.length() + (bytes == null ? 0 : bytes.length));
            progress.znode();
        }

        @Override
        public void mayHoldLater(long zxid) {
            exactFrom = zxid;
        }

        @Override
        public void end(@Nullable Long recorded) {
            digest = recorded;
        }

        void finish(long zxid) {
            work.finish();
            loader.finish(zxid);
            tree.recentChanges().unknownUpTo(exactFrom);
            if (digest != null && treeOptions.digestEnabled() && digest != tree.digest()) {
                throw new CorruptStorageException("snapshot of " + Zxid.text(zxid) + ": recorded digest " + digest
                        + ", its content gives " + tree.digest());
            }
        }
    }
}
