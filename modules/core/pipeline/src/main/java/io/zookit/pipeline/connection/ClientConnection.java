package io.zookit.pipeline.connection;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.monitoring.CommandClient;
import io.zookit.monitoring.ConnectionStatistics;
import io.zookit.operation.AccessControl;
import io.zookit.operation.AclHint;
import io.zookit.operation.Caller;
import io.zookit.operation.Request;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.auth.OpenExchange;
import io.zookit.pipeline.memory.ConnectionMemory;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.session.Session;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client connection, as the state thread sees it: its session, identities, pending requests and output. Its
 * transport thread owns the {@link #input}, and the authentication threads own the {@link #exchange}.
 *
 * <p>Other threads use only those two objects, the transport, the memory charge and {@link #isClosed}, unless a method
 * states otherwise.
 */
public final class ClientConnection implements Caller, CommandClient {
    private final int number;
    private final Connection transport;
    private final ConnectionOutput replies;
    private final AclHint aclHint = new AclHint();
    private final long acceptedMillis;
    private volatile boolean closed;
    private volatile ConnectionProtocol protocol = ConnectionProtocol.PLAIN;

    private final ConnectionInput input = new ConnectionInput();
    private final OpenExchange exchange = new OpenExchange();
    private final ConnectionMemory memory = new ConnectionMemory();

    // Used only by the state thread.
    private @Nullable Handshake handshake;
    private final ConnectionActivity activity = new ConnectionActivity();
    private @Nullable Session<ClientConnection> session;

    private int generation;
    private volatile List<Id> identities;
    /** Created lazily, because most connections never authenticate. */
    private @Nullable AuthInfo authInfo;

    private @Nullable HeldEvents heldEvents;

    /** The highest zxid that a response has reported to the client. */
    private long reportedZxid;

    private boolean needsExactZxids;

    /**
     * The actions that enqueue the requests and logins received during a slow login, in order of arrival. They run when
     * that login ends. Non-null exactly while a slow login is in progress.
     */
    private @Nullable ArrayDeque<Runnable> deferredUntilLogin;

    /** Created lazily, because most connections are idle. */
    private @Nullable ArrayDeque<InFlight> waiting;

    private @Nullable JuteWriter output;
    private @Nullable UnreadOutput unread;
    private final RequestQueue queue = new RequestQueue();
    private final ConnectionStatistics statistics = new ConnectionStatistics();
    private long reservedBytes;
    private boolean abandoned;
    private @Nullable ArrayDeque<InFlight.Write> forwardedWrites;

    /**
     * The options that the connect request has negotiated.
     *
     * @param protocolVersion its bits are the extensions that client and server both support
     * @param hasReadOnly whether the request had a {@code readOnly} byte, in which case the response has one too
     */
    public record Handshake(int protocolVersion, boolean hasReadOnly) {}

    /**
     * Creates the state of an accepted connection.
     *
     * @param number the sequence number of the connection on this server
     */
    public ClientConnection(
            int number, Connection transport, ConnectionOutput replies, List<Id> identities, long acceptedMillis) {
        this.number = number;
        this.transport = transport;
        this.replies = replies;
        this.identities = identities;
        this.acceptedMillis = acceptedMillis;
    }

    /** Returns the connection number, so that hash sets iterate in the same order in every run of a simulation. */
    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public Connection transport() {
        return transport;
    }

    public ConnectionInput input() {
        return input;
    }

    public OpenExchange exchange() {
        return exchange;
    }

    public ConnectionActivity activity() {
        return activity;
    }

    /**
     * Resumes reading after a connect request or credentials have been accepted. After a slow login, reading has already
     * resumed, so this runs the deferred actions instead, until one of them starts the next login.
     */
    public void acceptRequests() {
        if (deferredUntilLogin == null) {
            input.phase(ConnectionInput.Phase.OPEN);
            transport.resumeReading();
            return;
        }
        ArrayDeque<Runnable> deferred = deferredUntilLogin;
        deferredUntilLogin = null;
        while (!hasSlowLogin() && !deferred.isEmpty()) {
            deferred.remove().run();
        }
        if (hasSlowLogin()) {
            deferredUntilLogin = deferred;
        }
    }

    /** Resumes reading while credentials are being verified, so that pings get responses. Other requests wait for {@link #acceptRequests}. */
    public void beginSlowLogin() {
        if (!closed && deferredUntilLogin == null) {
            input.queueLogins();
            acceptRequests();
            deferredUntilLogin = new ArrayDeque<>();
        }
    }

    /** Starts a login after the pending ones. The action also runs for an abandoned connection, so that it can release its memory. */
    public void enqueueLogin(Runnable start) {
        if (deferredUntilLogin != null) {
            deferredUntilLogin.add(() -> enqueueLogin(start));
            return;
        }
        abandoned |= closed;
        deferredUntilLogin = abandoned ? null : new ArrayDeque<>();
        start.run();
    }

    public boolean hasSlowLogin() {
        return deferredUntilLogin != null;
    }

    /** Abandons a closed connection whose slow login has not succeeded. Its requests are queued, and thus discarded. */
    public void abandonSlowLogin() {
        if (deferredUntilLogin != null) {
            abandon();
            acceptRequests();
        }
    }

    /** Resumes reading after a pause for lack of capacity. */
    public void resumeReading() {
        input.paused(false);
        transport.resumeReading();
    }

    public PeerFacts peer() {
        return transport.peer();
    }

    /**
     * Replaces the initial identities once the client's certificates are available. The transport thread calls this
     * before it decodes the first bytes, and therefore before the state thread processes any request.
     */
    public void initialIdentities(List<Id> initial) {
        identities = initial;
    }

    /** Returns when the connection was accepted, in milliseconds of the monotonic clock. */
    public long acceptedMillis() {
        return acceptedMillis;
    }

    /** Returns whether the transport has reported the connection as closed. Thread-safe. */
    @Override
    public boolean isClosed() {
        return closed;
    }

    public void markClosed() {
        closed = true;
    }

    /** Returns the session, or {@code null} until one has been created or resumed. */
    @Nullable
    public Session<ClientConnection> session() {
        return session;
    }

    /** Binds the connection to the session that has just attached it. */
    public void session(Session<ClientConnection> attached) {
        session = attached;
        generation = attached.generation();
    }

    /** Returns whether the requests of this connection may act for its session in the given term, even after a close. */
    public boolean ownsSession(int term) {
        return session != null && !abandoned && session.accepts(generation, term);
    }

    /** Returns whether this connection has a local session, which cannot have moved to another member. */
    public boolean hasLocalSession() {
        return session != null && session.isLocal();
    }

    /** Returns whether this is the latest connection of its session at this server, even if it has been closed since. */
    public boolean isLatest() {
        return session != null && session.generation() == generation;
    }

    /**
     * Returns whether the session's lease covers a request that was received at the given time, so that the server may
     * respond to that request.
     */
    public boolean hasLeaseAt(long receivedNanos) {
        return session == null || session.hasLeaseAt(receivedNanos);
    }

    /** Adds a received request to the queue. */
    public void enqueue(Request request) {
        if (deferredUntilLogin != null && request.code() != OpCode.PING) {
            deferredUntilLogin.add(() -> queue.add(request));
        } else if (mayOvertake(request)) {
            queue().addFirst(request);
        } else {
            queue().add(request);
        }
    }

    /**
     * Returns whether a request is a ping that may get its response ahead of an earlier write or sync, because that has
     * been pending for an eighth of the session timeout. The client would otherwise reconnect, which also waits for the
     * disks of a quorum and can cost it its session. This needs a lease, which shows that the delay is not due to a lost
     * leader.
     */
    public boolean mayOvertake(Request request) {
        if (request.code() != OpCode.PING || session == null || !session.needsLease()) {
            return false;
        }
        Request oldest =
                waitingCount() == 0 ? queue().first() : waiting().element().request();
        return oldest != null
                && oldest.needsLeader()
                && request.receivedNanos() - oldest.receivedNanos()
                        >= TimeUnit.MILLISECONDS.toNanos(session.timeoutMillis()) / 8;
    }

    /** Returns the negotiated options, or {@code null} until the connect request has been handled. */
    public @Nullable Handshake handshake() {
        return handshake;
    }

    /** Records the options of the connect request that the server supports, including the given bits of its protocol. */
    public void negotiate(ConnectRequest request, int protocolOptions) {
        int supported = ChangesRequest.ABILITY | ControlRequest.ADMINISTRATIVE | protocolOptions;
        handshake = new Handshake(request.protocolVersion() & supported, request.hasReadOnly());
    }

    /** Thread-safe. */
    public ConnectionProtocol protocol() {
        return protocol;
    }

    /** Sets the protocol, before the connect request is published. */
    public void protocol(ConnectionProtocol selected) {
        protocol = selected;
    }

    /** Returns whether watch events wait for the client to renew its credentials. */
    public boolean holdsEvents() {
        return heldEvents != null && heldEvents.heapBytes() > 0;
    }

    /**
     * Returns the zxid for the header of a response. After a reconnect, a client's watches fire for the changes after the last such zxid. It
     * therefore does not advance while events are held, or with a ping that may have overtaken setWatches. The client still never reads an
     * older state, because the next member applies its reconnect in log order.
     */
    public long reportableZxid(int xid, long zxid) {
        boolean withheld = xid == Xid.PING ? holdsEvents() || hasSlowLogin() : withholdsZxids();
        return withheld ? Math.min(zxid, reportedZxid) : zxid;
    }

    private boolean withholdsZxids() {
        return holdsEvents() && !needsExactZxids;
    }

    /** Call before the response to a read. Change streams and consistent reads use zxids as results, so their clients get exact ones. */
    public void beginRead(@Nullable OpCode code) {
        // NOTIFICATION represents ChangesRequest.
        needsExactZxids |= code == OpCode.NOTIFICATION
                || ((code == OpCode.ADD_WATCH || code == OpCode.MULTI_READ) && isZookitClient());
    }

    /** Records the zxid that was sent to the client; see {@link #reportableZxid}. */
    public void reported(long zxid) {
        reportedZxid = Math.max(reportedZxid, zxid);
    }

    /** Closes the connection because of its input. Call on the transport thread. */
    public void closeDeliberately(String reason) {
        if (!protocol.defersClose(reason)) {
            transport.close();
        }
    }

    @Override
    public boolean isZookitClient() {
        return handshake != null && (handshake.protocolVersion() & ChangesRequest.ABILITY) != 0;
    }

    /** Returns whether an auth response may carry a renewal key. */
    public boolean acceptsRenewalKeys() {
        return isZookitClient() || protocol.acceptsRenewalKeys();
    }

    /** Returns whether the client has requested an administrative session. */
    public boolean isAdministrative() {
        return handshake != null && (handshake.protocolVersion() & ControlRequest.ADMINISTRATIVE) != 0;
    }

    @Override
    public long sessionId() {
        return session == null ? 0 : session.id();
    }

    @Override
    public List<Id> identities() {
        return authInfo == null ? identities : authInfo.identities();
    }

    @Override
    public AclHint aclHint() {
        return aclHint;
    }

    /**
     * Adds the identities from an authentication result.
     *
     * @return false if the client is denied and the connection must be closed
     */
    public boolean authenticate(AuthVerdict verdict) {
        if (verdict.reason() != null) {
            return false;
        }
        if (authInfo == null) {
            authInfo = new AuthInfo(identities, verdict.grants());
        }
        if (verdict.expiredScheme() != null) {
            authInfo.addExpired(verdict.expiredScheme());
        }
        if (verdict.reauthenticateWhen() != null) {
            authInfo.reauthenticateWhen(verdict.reauthenticateWhen());
        }
        if (authInfo.add(verdict.proved(), verdict.lasts())) {
            if (heldEvents != null && !verdict.proved().isEmpty()) {
                heldEvents.release(this, authInfo);
            }
            return true;
        }
        verdict.log().accept("the client exceeds the maximum number of identities");
        return false;
    }

    /** Returns the authenticated identities, or {@code null} if the client has sent no credentials. */
    public @Nullable AuthInfo authInfo() {
        return authInfo;
    }

    /** Returns the heap of the authenticated identities, and of the events that wait for their renewal. */
    public long authenticatedBytes() {
        return authInfo == null ? 0 : authInfo.heapBytes() + (heldEvents == null ? 0 : heldEvents.heapBytes());
    }

    /**
     * Drops the authenticated identities, with their charge, if the connection is closed and its last request has
     * completed. Queues such as that of the lease renewals may refer to the connection for longer.
     */
    public void releaseIdentitiesIfUnused(MemoryAccount account) {
        if (closed && memory.requestBytes() == 0) {
            authInfo = null;
            heldEvents = null;
            var _ = protocol.end(Closure.FINAL, "the connection is closed");
            account.chargeIdentities(memory, 0);
        }
    }

    @Override
    public void event(WatchEventType type, String path, long zxid) {
        if (!closed) {
            // Some clients also take their position from events; see reportableZxid.
            replies.event(this, type, path, withholdsZxids() ? HeldEvents.MISSED : zxid);
        }
    }

    @Override
    public void eventDenied(WatchEventType type, String path, List<Acl> acl, AccessControl access) {
        if (closed || abandoned || authInfo == null || !HeldEvents.renewalMayAllow(acl, authInfo, access)) {
            return;
        }
        if (heldEvents == null) {
            heldEvents = new HeldEvents(access);
        }
        if (!heldEvents.add(type, path, acl) || !replies.recharge(this)) {
            heldEvents = null;
            replies.abortForHeldEvents(this);
        }
        protocol.optionsChanged();
    }

    /** Returns the queue of requests that are waiting for their response, in request order. */
    public ArrayDeque<InFlight> waiting() {
        if (waiting == null) {
            waiting = new ArrayDeque<>(0);
        }
        return waiting;
    }

    /** Returns the number of requests that are waiting for their response. */
    public int waitingCount() {
        return waiting == null ? 0 : waiting.size();
    }

    /** Frees the queue of waiting requests if it is empty. */
    public void endWaiting() {
        if (waitingCount() == 0) {
            waiting = null;
        }
    }

    /** Returns the responses and events buffered in this cycle, or {@code null} if there are none. */
    public @Nullable JuteWriter output() {
        return output;
    }

    public void output(@Nullable JuteWriter writer) {
        output = writer;
    }

    /** Returns whether the client has output that it has not read, or that waits in a backlog. */
    public boolean hasUnreadOutput() {
        return unread != null;
    }

    @Nullable
    UnreadOutput unread() {
        return unread;
    }

    void unread(@Nullable UnreadOutput tracked) {
        unread = tracked;
    }

    /** Returns the requests that have not been started yet. */
    public RequestQueue queue() {
        return queue;
    }

    /** Returns the memory that is charged to this connection. Thread-safe. */
    public ConnectionMemory memory() {
        return memory;
    }

    /** Returns the memory that is reserved for the responses to the reads in {@link #waiting}. */
    public long reservedBytes() {
        return reservedBytes;
    }

    void addReservedBytes(long bytes) {
        reservedBytes += bytes;
    }

    /** Returns the metrics of this connection. */
    public ConnectionStatistics statistics() {
        return statistics;
    }

    /** Returns whether the server has abandoned this connection and ignores its remaining requests. */
    public boolean isAbandoned() {
        return abandoned;
    }

    public void abandon() {
        abandoned = true;
    }

    /**
     * Returns the forwarded writes whose transaction has not yet arrived from the leader, in order. They are also in
     * {@link #waiting}.
     */
    public ArrayDeque<InFlight.Write> forwardedWrites() {
        if (forwardedWrites == null) {
            forwardedWrites = new ArrayDeque<>();
        }
        return forwardedWrites;
    }

    /** Discards the {@link #forwardedWrites} because the client no longer waits for them, and returns their number. */
    public int clearForwardedWrites() {
        int count = forwardedWrites == null ? 0 : forwardedWrites.size();
        forwardedWrites = null;
        return count;
    }

    @Override
    public void useExtendedMultiRead() {
        input.useExtendedMultiRead();
        protocol.optionsChanged();
    }
}
