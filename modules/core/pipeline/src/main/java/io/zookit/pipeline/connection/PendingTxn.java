package io.zookit.pipeline.connection;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A transaction that is proposed but not yet applied. A client of this server may wait for it, through an {@link InFlight.Write}. */
public final class PendingTxn {
    private final TxnHeader header;
    private final InFlight.@Nullable Write write;

    // Exactly one of these two is set; see compact.
    private @Nullable Txn txn;
    private byte @Nullable [] record;

    private LoggedTxn.@Nullable Digest leaderDigest;

    /** Invariant: a write gets no response until the APPLY stage has set this. */
    private @Nullable Outcome outcome;

    private long heapBytes;
    private int recordBytes;

    /** Creates a transaction for which no client of this server waits. {@link InFlight.Write#decide} creates the others. */
    public PendingTxn(TxnHeader header, Txn txn) {
        this(header, txn, null);
    }

    PendingTxn(TxnHeader header, Txn txn, InFlight.@Nullable Write write) {
        this.header = header;
        this.txn = txn;
        this.write = write;
    }

    public TxnHeader header() {
        return header;
    }

    public Txn txn() {
        if (record != null) {
            txn = TxnCodec.read(JuteReader.of(record)).txn();
            record = null;
        }
        return Objects.requireNonNull(txn, "txn");
    }

    /** Replaces the decoded transaction by its log record, which is much smaller, until it is needed again. */
    public void compact(byte[] encoded) {
        record = encoded;
        txn = null;
    }

    /** Returns the write of a client of this server that has led to this transaction, if any. */
    public InFlight.@Nullable Write write() {
        return write;
    }

    /** Returns the connection that waits for this transaction, if any. */
    public @Nullable ClientConnection connection() {
        return write == null ? null : write.connection();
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

    /** Returns the memory that is charged for the transaction. */
    public long heapBytes() {
        return heapBytes;
    }

    public void heapBytes(long charged) {
        heapBytes = charged;
    }

    /** Returns the size of the log record. */
    public int recordBytes() {
        return recordBytes;
    }

    public void recordBytes(int bytes) {
        recordBytes = bytes;
    }

    /** Returns the result of applying the transaction. */
    public Outcome outcome() {
        return Objects.requireNonNull(outcome, "a response to a write was prepared before the write was applied");
    }

    public void outcome(Outcome applied) {
        outcome = applied;
    }
}
