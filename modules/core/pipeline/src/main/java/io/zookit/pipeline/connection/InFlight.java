package io.zookit.pipeline.connection;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Request;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the queue of a connection's pending responses, which keeps them in request order. The entry at the head leaves the queue when
 * it {@linkplain #isReady is ready}. Each subclass waits for something else.
 */
public abstract sealed class InFlight {
    private @Nullable ClientConnection connection;
    private final @Nullable Request request;
    private long reservedBytes;

    private InFlight(ClientConnection connection, @Nullable Request request) {
        this.connection = connection;
        this.request = request;
    }

    /** Returns whether the wait has ended, given the newest transaction that has been applied. */
    public abstract boolean isReady(long appliedZxid);

    /** Returns whether this entry waits for a message from the leader. */
    public abstract boolean isUndecided();

    /** Returns the connection, or {@code null} once it has been {@linkplain #detachConnection detached}. */
    public @Nullable ClientConnection connection() {
        return connection;
    }

    /** Detaches the connection, because the client no longer waits for the response. */
    public void detachConnection() {
        connection = null;
    }

    /** Returns the request to respond to, or {@code null} if the entry only delays later responses. */
    public @Nullable Request request() {
        return request;
    }

    /** Returns the bytes that were reserved for the response when the request was queued. */
    public long reservedBytes() {
        return reservedBytes;
    }

    public void reservedBytes(long responseBytes) {
        reservedBytes = responseBytes;
    }

    /** Delays all later responses of its connection until a zxid has been applied. */
    public static sealed class Barrier extends InFlight {
        private long zxid;

        public Barrier(ClientConnection connection, long zxid) {
            this(connection, null, zxid);
        }

        private Barrier(ClientConnection connection, @Nullable Request request, long zxid) {
            super(connection, request);
            this.zxid = zxid;
        }

        /** Ends the wait, even if the transaction will never be applied. */
        public void lift() {
            zxid = 0;
        }

        @Override
        public boolean isReady(long appliedZxid) {
            return zxid <= appliedZxid;
        }

        @Override
        public boolean isUndecided() {
            return false;
        }
    }

    /** A read, which is executed when it is at the head of the queue and a zxid has been applied. */
    public static final class Read extends Barrier {
        public Read(ClientConnection connection, Request request, long zxid) {
            super(connection, request, zxid);
        }
    }

    /** Waits until the leader has confirmed a sync. A sync that the member has started by itself has no request. */
    public static final class Sync extends InFlight {
        private boolean confirmed;

        public Sync(ClientConnection connection, @Nullable Request request) {
            super(connection, request);
        }

        public void confirm() {
            confirmed = true;
        }

        @Override
        public boolean isReady(long appliedZxid) {
            return confirmed;
        }

        @Override
        public boolean isUndecided() {
            return !confirmed;
        }
    }

    /** Waits until the leader has turned a write into a transaction, and until that is applied. The creation of a session has no request. */
    public static final class Write extends InFlight {
        private final int cxid;
        private @Nullable PendingTxn txn;

        /** @param cxid the cxid that its transaction will have */
        public Write(ClientConnection connection, @Nullable Request request, int cxid) {
            super(connection, request);
            this.cxid = cxid;
        }

        public int cxid() {
            return cxid;
        }

        /** Records and returns the transaction that the leader has created for this write. */
        public PendingTxn decide(TxnHeader header, Txn change) {
            txn = new PendingTxn(header, change, this);
            return txn;
        }

        /** Waits for the leader again, because the transaction was discarded before any server logged it. */
        public void undecide() {
            txn = null;
        }

        public PendingTxn txn() {
            return Objects.requireNonNull(txn, "the write has no transaction yet");
        }

        @Override
        public boolean isReady(long appliedZxid) {
            return txn != null && txn.header().zxid() <= appliedZxid;
        }

        @Override
        public boolean isUndecided() {
            return txn == null;
        }
    }
}
