package io.zookit.cli.common;

import io.zookit.kernel.NamedThreads;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.snapshotting.RecoveredSessions;
import io.zookit.snapshotting.Recovery;
import io.zookit.snapshotting.RecoveryListener;
import io.zookit.snapshotting.RecoveryProgress;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tree.DataTree;
import io.zookit.tree.NodeCapture;
import io.zookit.tree.Outcome;
import io.zookit.tree.SnapshotWalk;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.BlockContent;
import io.zookit.wire.BlockEncoder;
import io.zookit.wire.Leaves;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state that a server would recover: the newest valid snapshot plus the log after it. It wraps the server's
 * {@link Recovery}, and collects the warnings instead of logging them.
 */
public final class RecoveredState {
    private static final int NODES_PER_STEP = 10_000;

    private final Findings findings;
    private final Recovery<Sessions> recovery;
    private final Recovery.Recovered<Sessions> recovered;
    private final DataTree tree;
    private final SortedMap<Long, Integer> sessions;

    private RecoveredState(
            Storage storage,
            Consumer<StorageException> onDamage,
            Function<Recovery<Sessions>, Recovery.Recovered<Sessions>> step) {
        findings = new Findings(onDamage);
        recovery = new Recovery<>(
                storage,
                new TreeOptions(true, true),
                ServerClock.system(),
                new RecoveryProgress(),
                new NamedThreads("tool", "recovery"),
                loaded -> new Sessions(new TreeMap<>()));
        recovery.reportTo(findings);
        recovered = step.apply(recovery);
        tree = recovered.tree();
        sessions = recovered.sessions().timeouts();
    }

    private static void fail(StorageException damage) {
        throw damage;
    }

    /**
     * Recovers the state.
     *
     * @throws StorageException if a server would not start with this data
     */
    public static RecoveredState of(Storage storage) {
        return committed(storage, Long.MAX_VALUE);
    }

    /**
     * Like {@link #of}, but applies only the transactions that are known to be committed: those up to a zxid, and those
     * that the snapshot may contain. {@link #replayRest} applies the others.
     */
    public static RecoveredState committed(Storage storage, long committedZxid) {
        return new RecoveredState(storage, RecoveredState::fail, recovery -> recovery.recoverUpTo(committedZxid));
    }

    /** Recovers the state up to the first damage, which is passed to a handler. */
    public static RecoveredState upToDamage(Storage storage, Consumer<StorageException> onDamage) {
        return new RecoveredState(storage, onDamage, recovery -> recovery.recoverUpTo(Long.MAX_VALUE));
    }

    /** Applies the rest of the log. The storage must still be open. */
    public void replayRest() {
        recovery.replayRest(recovered);
    }

    /**
     * Loads one snapshot without replaying the log.
     *
     * @throws CorruptStorageException if it is corrupt
     */
    public static RecoveredState ofSnapshot(Storage storage, long zxid) {
        return new RecoveredState(storage, RecoveredState::fail, recovery -> recovery.loadSnapshot(zxid));
    }

    /**
     * Writes the state as one snapshot.
     *
     * @param withDigest whether to include the tree's digest
     */
    public void writeTo(SnapshotWriter writer, Progress progress, boolean withDigest) {
        writeTo(writer, progress, withDigest, null);
    }

    /** Like {@link #writeTo(SnapshotWriter, Progress, boolean)}, with changed stats. A change invalidates the digest. */
    public void writeTo(
            SnapshotWriter writer,
            Progress progress,
            boolean withDigest,
            @Nullable BiFunction<String, PersistedStat, PersistedStat> stats) {
        sessions.forEach(writer::session);
        writeTree(tree, writer, progress, stats);
        writer.end(withDigest ? tree.digest() : null);
    }

    /** Writes the znodes of any tree as {@link #writeTo} does. The caller ends the snapshot. */
    public static void writeTree(
            DataTree tree,
            SnapshotWriter writer,
            Progress progress,
            @Nullable BiFunction<String, PersistedStat, PersistedStat> stats) {
        // The salt of this tree is not secret, so a server must not adopt it.
        BlockEncoder blocks = writer.acceptsBlocks() ? new BlockEncoder(0, writer::block) : null;
        BlockContent target = blocks == null ? writer::node : blocks;
        walk(tree, new BlockContent() {
            @Override
            public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                target.node(path, data, acl, stats == null ? stat : stats.apply(path, stat));
                progress.one();
            }

            @Override
            public void leaves(Leaves leaves) {
                if (stats != null) {
                    BlockContent.super.leaves(leaves);
                    return;
                }
                target.leaves(leaves);
                for (int i = 0; i < leaves.count(); i++) {
                    progress.one();
                }
            }
        });
        if (blocks != null) {
            blocks.flush();
        }
    }

    /** Passes on all znodes, with parents before their children. */
    public void forEachZnode(BlockContent target) {
        walk(tree, target);
    }

    private static void walk(DataTree tree, BlockContent target) {
        SnapshotWalk walk = tree.startWalk(NodeCapture.into(target));
        boolean complete = false;
        while (!complete) {
            complete = walk.step(NODES_PER_STEP);
        }
    }

    /** Ends all sessions and deletes their ephemeral znodes, as if in one transaction. */
    public void closeSessions(long zxid, long timeMillis) {
        for (long owner : List.copyOf(tree.ephemeralsBySession().keySet())) {
            tree.apply(new TxnHeader(owner, 0, zxid, timeMillis), new Txn.CloseSession(null), TreeListener.NONE);
        }
        sessions.clear();
    }

    public DataTree tree() {
        return tree;
    }

    /** Returns the session timeouts in milliseconds, by session id. */
    public SortedMap<Long, Integer> sessions() {
        return sessions;
    }

    public long zxid() {
        return tree.lastZxid();
    }

    /** Returns whether the tree differs from the last recorded digest. */
    public boolean differsFromLog() {
        return findings.differs;
    }

    /** Returns the number of transactions replayed from the log. */
    public long replayed() {
        return recovered.replayed();
    }

    /** Returns the warnings: problems that would not prevent startup. */
    public List<String> warnings() {
        List<String> all = new ArrayList<>(findings.warnings);
        if (findings.mismatches > 0) {
            all.add(findings.mismatches + " transactions, the first " + Zxid.text(findings.firstMismatch)
                    + ", have a recorded digest that differs from the digest after replay");
        }
        return all;
    }

    private record Sessions(SortedMap<Long, Integer> timeouts) implements RecoveredSessions {
        @Override
        public void add(long id, int timeoutMillis) {
            timeouts.put(id, timeoutMillis);
        }

        @Override
        public void replayed(TxnHeader header, Txn txn, int recordBytes, Outcome outcome) {
            switch (txn) {
                case Txn.CreateSession(int timeoutMillis) -> add(header.sessionId(), timeoutMillis);
                case Txn.CloseSession _ -> timeouts.remove(header.sessionId());
                case Txn.Create _,
                        Txn.Delete _,
                        Txn.SetData _,
                        Txn.SetAcl _,
                        Txn.Check _,
                        Txn.Multi _,
                        Txn.Rejected _ -> {}
            }
        }

        @Override
        public int size() {
            return timeouts.size();
        }
    }

    private static final class Findings implements RecoveryListener {
        private final Consumer<StorageException> onDamage;
        private final List<String> warnings = new ArrayList<>();
        private long mismatches;
        private long firstMismatch;
        private boolean differs;

        Findings(Consumer<StorageException> onDamage) {
            this.onDamage = onDamage;
        }

        @Override
        public void begins() {
            warnings.clear();
            mismatches = 0;
            differs = false;
        }

        @Override
        public void skippedSnapshot(StorageException failure) {
            warnings.add("passed over: " + failure.getMessage());
        }

        @Override
        public void acceptedMismatch(String description) {
            warnings.add("used despite a digest mismatch: " + description);
            differs = true;
        }

        @Override
        public void compared(long zxid, long recorded, long computed, boolean diverged) {
            differs = recorded != computed;
            firstMismatch = mismatches == 0 ? zxid : firstMismatch;
            mismatches += differs ? 1 : 0;
        }

        @Override
        public void damagedLog(StorageException damage) {
            onDamage.accept(damage);
        }
    }
}
