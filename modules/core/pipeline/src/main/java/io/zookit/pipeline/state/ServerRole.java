package io.zookit.pipeline.state;

import io.zookit.model.Zxid;
import io.zookit.spi.consensus.Role;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The role that the consensus has given this server. Only the state thread changes it; any thread may read it.
 *
 * <p>The period between two role changes is called a <em>term</em>. Each client connection belongs to one term. A standalone server
 * leads, except while it has no lease of its database.
 */
public class ServerRole {
    private final AtomicInteger term = new AtomicInteger();
    private volatile Role role = Role.LOOKING;
    private volatile long firstZxid;
    private volatile boolean hasServed;

    /** Creates the role of a server whose consensus has not started. */
    public ServerRole() {}

    /** Changes the role, which starts a term. */
    public void become(Role next, long epoch) {
        beginTerm();
        firstZxid = Zxid.of(epoch, 0);
        role = next;
        if (serves()) {
            hasServed = true;
        }
    }

    protected final void beginTerm() {
        term.incrementAndGet();
    }

    public final int term() {
        return term.get();
    }

    public final Role now() {
        return role;
    }

    /** Returns whether this is the only server, so that its clients have no other. */
    public boolean isStandalone() {
        return true;
    }

    /** Returns whether writes can be committed. */
    public final boolean serves() {
        return role != Role.LOOKING;
    }

    /** Returns whether this server has {@link #serves served} in any term. */
    public final boolean hasServed() {
        return hasServed;
    }

    /** Returns whether reads are served although writes cannot be committed. */
    public boolean readsOnly() {
        return false;
    }

    /** Returns whether this server orders the writes. */
    public final boolean leads() {
        return role == Role.LEADING;
    }

    /** Returns whether another server orders the writes. */
    public final boolean forwards() {
        return role == Role.FOLLOWING || role == Role.OBSERVING;
    }

    /**
     * Returns the zxid that marks the start of the current epoch. All earlier transactions are applied by then. A client that has seen this
     * zxid is therefore not ahead of this server, even if the epoch has no transaction yet.
     */
    public final long epochZxid() {
        return firstZxid;
    }
}
