package io.zookit.pipeline.connection;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a request that has no response yet. An instance can also track a proposed transaction that has no waiting
 * client on this server.
 *
 * <p>A request is kept in its connection's queue, so that responses are sent in request order. The request is ready for
 * its response when it is at the head of the queue and all transactions up to {@link #readyZxid} have been applied.
 *
 * <p>A <em>barrier</em> is an entry without a request. It only delays the responses to later entries in the queue.
 */
public final class InFlight {
    /** The {@code readyZxid} of an entry that is ready as soon as it reaches the head of the queue. */
    public static final long AT_FRONT = 0;
    /** The {@code readyZxid} of an entry that is waiting for the leader's response. */
    private static final long AWAY = Long.MAX_VALUE;

    private @Nullable ClientConnection connection;
    private final @Nullable Request request;
    private long readyZxid;
    private int cxid;
    private @Nullable TxnHeader header;
    private @Nullable Txn txn;
    private LoggedTxn.@Nullable Digest leaderDigest;

    /** Invariant: a write gets no response until the APPLY stage has set this. */
    private @Nullable Outcome outcome;

    private long reservedBytes;
    private long heapBytes;

    private int recordBytes;

    /** The log record of the transaction, while {@link #txn} is dropped to save memory. */
    private byte @Nullable [] record;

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
        this.cxid = header == null ? 0 : header.cxid();
    }

    /**
     * Creates the entry for a proposed transaction.
     *
     * @param connection the connection that waits for it, or {@code null} if none on this server does
     * @param request the request to respond to, or {@code null} for a session creation or a transaction that the
     *     server initiated
     */
    public static InFlight write(
            @Nullable ClientConnection connection, @Nullable Request request, TxnHeader header, Txn txn) {
        return new InFlight(connection, request, header.zxid(), header, txn);
    }

    /** Creates the entry for a read that has to wait. */
    public static InFlight read(ClientConnection connection, Request request, long readyZxid) {
        return new InFlight(connection, request, readyZxid, null, null);
    }

    /** Delays all later responses of a connection until a zxid has been applied. */
    public static InFlight barrier(ClientConnection connection, long readyZxid) {
        return new InFlight(connection, null, readyZxid, null, null);
    }

    /** Delays all later responses of a connection until {@link #markDecided()} is called. */
    public static InFlight barrier(ClientConnection connection) {
        return barrier(connection, AWAY);
    }

    /** Creates the entry for a request that is forwarded to the leader with the given cxid. */
    public static InFlight forwarded(ClientConnection connection, Request request, int cxid) {
        InFlight forwarded = new InFlight(connection, request, AWAY, null, null);
        forwarded.cxid = cxid;
        return forwarded;
    }

    /** Returns the cxid that the transaction of this write has, or will have. */
    public int cxid() {
        return cxid;
    }

    /** Records the transaction that the leader created for this forwarded request. */
    public void markDecided(TxnHeader decided, Txn change) {
        header = decided;
        txn = change;
        readyZxid = decided.zxid();
    }

    /** Marks a forwarded request that has no transaction, or a barrier, as ready. */
    public void markDecided() {
        readyZxid = AT_FRONT;
    }

    /**
     * Makes this entry wait for the leader's response again, because its transaction was discarded before any server
     * logged it.
     */
    public void markUndecided() {
        header = null;
        txn = null;
        record = null;
        readyZxid = AWAY;
    }

    /** Returns whether this entry is waiting for the leader's response. */
    public boolean isUndecided() {
        return readyZxid == AWAY;
    }

    /** Detaches the connection, because the client no longer waits for the response. */
    public void detachConnection() {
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

    public boolean isWrite() {
        return request instanceof WriteRequest<?>;
    }

    public long readyZxid() {
        return readyZxid;
    }

    public TxnHeader header() {
        return Objects.requireNonNull(header, "a read has no transaction header");
    }

    public Txn txn() {
        if (record != null) {
            txn = TxnCodec.read(JuteReader.of(record)).txn();
            record = null;
        }
        return Objects.requireNonNull(txn, "a read has no transaction");
    }

    /**
     * Returns the tree digest that the leader recorded for this transaction, or {@code null} if it recorded none or
     * this server is the leader.
     */
    public LoggedTxn.@Nullable Digest leaderDigest() {
        return leaderDigest;
    }

    public void leaderDigest(LoggedTxn.@Nullable Digest byLeader) {
        leaderDigest = byLeader;
    }

    /** Returns the bytes that were reserved for the response when the request was queued. */
    public long reservedBytes() {
        return reservedBytes;
    }

    public void reservedBytes(long responseBytes) {
        reservedBytes = responseBytes;
    }

    /** Returns the memory that is charged for the transaction. */
    public long heapBytes() {
        return heapBytes;
    }

    public void heapBytes(long charged) {
        heapBytes = charged;
    }

    /** Replaces the decoded transaction by its log record, which is much smaller, until it is needed again. */
    public void compact(byte[] encoded) {
        record = encoded;
        txn = null;
    }

    /** Returns the result of applying the transaction. It is set before the entry becomes ready. */
    public Outcome outcome() {
        return Objects.requireNonNull(outcome, "a response to a write was prepared before the write was applied");
    }

    public void outcome(Outcome applied) {
        outcome = applied;
    }

    /** Returns the size of the log record, once the transaction has been proposed. */
    public int recordBytes() {
        return recordBytes;
    }

    public void recordBytes(int bytes) {
        recordBytes = bytes;
    }
}
