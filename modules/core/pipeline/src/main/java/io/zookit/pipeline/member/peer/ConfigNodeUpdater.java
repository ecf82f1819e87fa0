package io.zookit.pipeline.member.peer;

import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.spi.ServerClock;
import io.zookit.tree.TreeListener;
import io.zookit.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@code /zookeeper/config} znode up to date with the ensemble membership. Each server writes this znode
 * directly to its own tree, without a transaction.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ConfigNodeUpdater {
    private static final String VERSION = "version=";

    private final ReplicaState state;
    private final OutstandingProposals proposals;
    private final ServerClock clock;
    private final AtomicLong changeCount = new AtomicLong();
    private @Nullable String text;

    public ConfigNodeUpdater(ReplicaState state, OutstandingProposals proposals, ServerClock clock) {
        this.state = state;
        this.proposals = proposals;
        this.clock = clock;
    }

    /** Returns the membership in ZooKeeper's configuration format, or {@code null} until the consensus has reported it. */
    @Nullable
    public String text() {
        return text;
    }

    /**
     * Records a new membership. If its reconfiguration transaction is still in flight, the znode is left for that
     * transaction to update, so that no client reads the new value before its watch fires. Otherwise the znode is
     * updated directly, which is safe because no connected client can have a watch on it in that case.
     */
    public void changed(String members) {
        text = members;
        changeCount.incrementAndGet();
        long version = version(members);
        if (!proposals.isInFlight(version)) {
            store(members, version);
        }
    }

    /** Returns how many memberships have been recorded. Thread-safe. */
    public long changeCount() {
        return changeCount.get();
    }

    /** Restores the znode after a state reload, unless the reloaded value is newer than the reported membership. */
    public void stateReplaced() {
        String members = text;
        Znode config = state.tree().find(ZnodePath.CONFIG);
        if (members != null && (config == null || config.mzxid() <= version(members))) {
            store(members, version(members));
        }
    }

    /** Restores the znode if a synchronization has applied a reconfiguration that edited server lines have since replaced. */
    public void roleStarted() {
        String members = text;
        Znode config = state.tree().find(ZnodePath.CONFIG);
        if (members != null && config != null) {
            long version = version(members);
            if (Zxid.counter(version) == 0 && (version == 0 ? config.mzxid() != 0 : config.mzxid() < version)) {
                store(members, version);
            }
        }
    }

    private void store(String members, long version) {
        state.tree()
                .storeConfig(members.getBytes(StandardCharsets.UTF_8), version, clock.wallMillis(), TreeListener.NONE);
    }

    private static long version(String members) {
        return Long.parseUnsignedLong(
                members.substring(members.lastIndexOf(VERSION) + VERSION.length())
                        .strip(),
                16);
    }
}
