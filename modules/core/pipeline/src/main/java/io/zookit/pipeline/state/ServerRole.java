package io.zookit.pipeline.state;

import io.zookit.model.Zxid;
import io.zookit.spi.consensus.Role;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The server's current role. Only the state thread changes it; any thread may read the role.
 *
 * <p>The period between two role changes is called a <em>term</em>. Each client connection belongs to one term. When
 * the role changes, {@code ConnectionRetention} moves connections to the new term where possible.
 *
 * <p>With <em>session fencing</em>, the leader logs a transaction whenever a session moves to a new connection, and
 * renews the leases under which servers respond to clients. See {@code SessionTransitions}.
 */
public final class ServerRole {
    private final boolean standalone;
    private volatile Role role = Role.LOOKING;
    private volatile long firstZxid;
    private volatile boolean readOnly;
    private boolean draining;
    private final AtomicInteger term = new AtomicInteger();
    private boolean fencesSessions;

    /**
     * Creates the role of a server that has no leader yet.
     *
     * @param standalone whether the server is standalone
     */
    public ServerRole(boolean standalone) {
        this.standalone = standalone;
    }

    /**
     * Changes the role, without session fencing.
     *
     * @param next the new role
     * @param epoch the epoch of the new role
     */
    public void become(Role next, long epoch) {
        become(next, epoch, false);
    }

    /**
     * Changes the role.
     *
     * @param fencing see {@link #fencesSessions}
     */
    public void become(Role next, long epoch, boolean fencing) {
        fencesSessions = fencing;
        term.incrementAndGet();
        firstZxid = Zxid.of(epoch, 0);
        readOnly = false;
        role = next;
    }

    /**
     * Returns whether the current leader uses session fencing. The result is false for a standalone server, and under a
     * leader of Apache ZooKeeper or of a Zookit version without this extension. Not thread-safe.
     */
    public boolean fencesSessions() {
        return fencesSessions;
    }

    public Role now() {
        return role;
    }

    /** Returns whether this server is standalone. */
    public boolean isStandalone() {
        return standalone;
    }

    /** Returns whether there is a leader, so that the server can serve clients. */
    public boolean serves() {
        return role != Role.LOOKING;
    }

    /** Enters or leaves read-only mode, which starts a new term. */
    public void readOnly(boolean served) {
        term.incrementAndGet();
        readOnly = served;
    }

    /** Returns the term, which increases with each change of role or of read-only mode. Thread-safe. */
    public int term() {
        return term.get();
    }

    /** Returns whether the server is in read-only mode, in which it serves read-only clients without a leader. */
    public boolean readsOnly() {
        return readOnly;
    }

    /**
     * Starts or ends draining, during which the server accepts only administrative sessions. Draining continues across
     * role changes.
     */
    public void draining(boolean now) {
        draining = now;
    }

    /** Returns whether the server accepts only administrative sessions. Call only on the state thread. */
    public boolean isDraining() {
        return draining;
    }

    /** Returns whether this server orders writes, either standalone or as the leader of its ensemble. */
    public boolean leads() {
        return role == Role.LEADING;
    }

    /** Returns whether this server forwards writes to a leader. */
    public boolean forwards() {
        return role == Role.FOLLOWING || role == Role.OBSERVING;
    }

    /**
     * Returns whether a request that arrives now may have to be forwarded. That also applies on a leader, which retries
     * its uncommitted writes with its successor.
     */
    public boolean mayForward() {
        return !standalone;
    }

    /** Returns ZooKeeper's name for the role, such as {@code leading}. */
    public String roleName() {
        return role.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the zxid that marks the start of the current epoch. An ensemble agrees on all earlier transactions before
     * it serves clients in an epoch. A client that has seen this zxid is therefore not ahead of this server, even if
     * the server has applied nothing in the epoch yet.
     */
    public long epochZxid() {
        return firstZxid;
    }
}
