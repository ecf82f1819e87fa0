package io.zookit.pipeline.connection;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Request;
import io.zookit.tree.Outcome;
import io.zookit.wire.LoggedTxn;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request that cannot be answered at once, or a transaction that no client has asked for. A request stands in its connection's queue, so that
 * replies leave in the order of the requests, and is ready when everything up to {@link #readyZxid} has been applied and it has come to the
 * front.
 */
public final class InFlight {
    /** Ready as soon as it comes to the front. */
    public static final long AT_FRONT = 0;
    /** Not ready before the leader has answered. */
    private static final long AWAY = Long.MAX_VALUE;

    private @Nullable ClientConnection connection;
    private final @Nullable Request request;
    private long readyZxid;
    private @Nullable TxnHeader header;
    private @Nullable Txn txn;
    private LoggedTxn.@Nullable Digest recorded;
    private @Nullable Outcome outcome;
    private long promisedBytes;
    private int waitingBytes;

    private InFlight(
            @Nullable ClientConnection connection,
            @Nullable Request request,
            long readyZxid,
            @Nullable TxnHeader header,
            @Nullable Txn txn) {
        this.connection = connection;
        this.request = request;
        this.readyZxid = readyZxid;
        this.header = header;
        this.txn = txn;
    }

    /**
     * A proposed transaction.
     *
     * @param connection who waits for it; {@code null} when no client here does
     * @param request what is answered by it; {@code null} for the beginning of a session, and when the server itself asked for it
     */
    public static InFlight write(
            @Nullable ClientConnection connection, @Nullable Request request, TxnHeader header, Txn txn) {
        return new InFlight(connection, request, header.zxid(), header, txn);
    }

    /** A request that changes nothing but has to wait. */
    public static InFlight read(ClientConnection connection, Request request, long readyZxid) {
        return new InFlight(connection, request, readyZxid, null, null);
    }

    /** Delays all later responses of a connection until a zxid has been applied. */
    public static InFlight barrier(ClientConnection connection, long readyZxid) {
        return new InFlight(connection, null, readyZxid, null, null);
    }

    /** Delays all later responses of a connection until {@link #arrived()} is called. */
    public static InFlight barrier(ClientConnection connection) {
        return barrier(connection, AWAY);
    }

    /** A request that another server decides. */
    public static InFlight away(ClientConnection connection, Request request) {
        return new InFlight(connection, request, AWAY, null, null);
    }

    /** A request that was away has become a transaction. */
    public void arrived(TxnHeader decided, Txn change) {
        header = decided;
        txn = change;
        readyZxid = decided.zxid();
    }

    /** A request that was away may be answered, and changes nothing. */
    public void arrived() {
        readyZxid = AT_FRONT;
    }

    /** It has left no trace in any log, and never will: it is as if it had just been asked for. */
    public void lost() {
        header = null;
        txn = null;
        readyZxid = AWAY;
    }

    /** Whether the leader has not answered it. */
    public boolean isAway() {
        return readyZxid == AWAY;
    }

    /** The client does not wait for the reply any more. */
    public void letGo() {
        connection = null;
    }

    @Nullable
    public ClientConnection connection() {
        return connection;
    }

    @Nullable
    public Request request() {
        return request;
    }

    public long readyZxid() {
        return readyZxid;
    }

    public TxnHeader header() {
        return Objects.requireNonNull(header, "a read has no transaction header");
    }

    public Txn txn() {
        return Objects.requireNonNull(txn, "a read has no transaction");
    }

    /** The digest of the tree after it, as the leader has recorded it; {@code null} when it has not, or was this server. */
    public LoggedTxn.@Nullable Digest recorded() {
        return recorded;
    }

    public void recorded(LoggedTxn.@Nullable Digest byLeader) {
        recorded = byLeader;
    }

    /** What was counted for its answer when it began to wait. */
    public long promisedBytes() {
        return promisedBytes;
    }

    public void promisedBytes(long answerBytes) {
        promisedBytes = answerBytes;
    }

    /** What is counted for it in {@link WaitingReads}. */
    int waitingBytes() {
        return waitingBytes;
    }

    void waitingBytes(int counted) {
        waitingBytes = counted;
    }

    /** What applying it gave; set before it can become ready. */
    public Outcome outcome() {
        return Objects.requireNonNull(outcome, "a write is answered before it was applied");
    }

    public void outcome(Outcome applied) {
        outcome = applied;
    }
}
