package io.zookit.moves;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.state.TxnBytes;
import io.zookit.tree.DataTree;
import io.zookit.tree.Outcome;
import io.zookit.tree.RecentVersions;
import io.zookit.wire.RelayConnect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Retains what a member needs to accept the session of a relay, which is a gateway or a client that moves its session between
 * members: the recent moves, the outcomes of relayed writes, and the states of the tree before those writes. Not thread-safe.
 */
final class MoveHistory implements MoveLog {
    private static final int MOVE_BYTES = 256;
    private static final int OUTCOME_BYTES = 256;

    /** The memory for outcomes, as a multiple of that for the tree's recent changes. */
    private static final int WRITES_FACTOR = 3;

    /** Replaces a transaction whose response depends only on the outcome, so that its data is not retained. */
    private static final Txn OMITTED = new Txn.Multi(List.of());

    /**
     * An executed write, with everything that its response needs except the request.
     *
     * @param previousZxid the zxid of the preceding transaction, of any session
     */
    record Write(long zxid, long previousZxid, int cxid, Txn txn, Outcome outcome) {}

    private RecentVersions versions;

    /** The tokens of the moves. A token identifies a connect request, and is logged as the cxid; see {@link MoveRecords}. */
    private SessionTxnWindow<Integer> moves;

    private SessionTxnWindow<Write> writes;
    private long lastZxid;

    /** Creates a history that starts at the current state of a tree. */
    MoveHistory(DataTree tree) {
        startAt(tree);
    }

    @Override
    public void reset(DataTree tree) {
        startAt(tree);
    }

    private void startAt(DataTree tree) {
        long knownAfter = Math.max(tree.lastZxid(), tree.recentChanges().knownAfter());
        versions = tree.recentVersions();
        lastZxid = tree.lastZxid();
        moves = new SessionTxnWindow<>(tree.options().changesBytesMax(), knownAfter);
        writes = new SessionTxnWindow<>(WRITES_FACTOR * tree.options().changesBytesMax(), knownAfter);
    }

    @Override
    public void unloggedUpTo(long zxid) {
        moves.unknownUpTo(zxid);
    }

    SessionTxnWindow<Write> writes() {
        return writes;
    }

    /** Keeps the state before a relay's write, which earlier reads of that relay must see. */
    @Override
    public void applying(TxnHeader header) {
        if (isRelayed(header.cxid())) {
            versions.mark(header.zxid());
        }
    }

    @Override
    public boolean checksMoves() {
        return true;
    }

    /**
     * Returns whether a cxid has the mark of a relayed write. {@link RelayConnect#cxid} replaces the high byte with that mark,
     * so it leaves only marked values unchanged.
     */
    private static boolean isRelayed(int cxid) {
        return cxid == RelayConnect.cxid(cxid);
    }

    @Override
    public void applied(TxnHeader header, Txn txn, int recordBytes, Outcome outcome) {
        long sessionId = header.sessionId();
        switch (txn) {
            case Txn.CloseSession _ -> {
                moves.remove(sessionId);
                writes.remove(sessionId);
            }
            case Txn.Rejected rejected
            when MoveRecords.isMove(header, rejected) -> moves.add(sessionId, header.zxid(), header.cxid(), MOVE_BYTES);
            case Txn.Multi _ -> addWrite(header, txn, recordBytes, outcome, true);
            case Txn.Create _,
                    Txn.Delete _,
                    Txn.SetData _,
                    Txn.SetAcl _,
                    Txn.Check _,
                    Txn.CreateSession _,
                    Txn.Rejected _ -> addWrite(header, txn, recordBytes, outcome, txn.type() == OpCode.RECONFIG);
        }
        lastZxid = header.zxid();
    }

    private void addWrite(TxnHeader header, Txn txn, int recordBytes, Outcome outcome, boolean needsTxn) {
        if (isRelayed(header.cxid()) && !outcome.failedWith(ErrorCode.SESSION_MOVED)) {
            long bytes = needsTxn ? TxnBytes.of(txn, recordBytes, 0) : heapBytes(outcome);
            Write write = new Write(header.zxid(), lastZxid, header.cxid(), needsTxn ? txn : OMITTED, outcome);
            writes.add(header.sessionId(), header.zxid(), write, bytes);
        }
    }

    private static long heapBytes(Outcome outcome) {
        String path = outcome.path();
        return OUTCOME_BYTES + (path == null ? 0 : 2L * path.length());
    }

    @Override
    public long bytes() {
        return moves.bytes() + writes.bytes() + versions.bytes();
    }

    /**
     * Refuses a move if the session has a newer connection, or if the history is too short to rule that out.
     *
     * @param cursor the zxid up to which the relay has received all events and all responses to writes
     * @param token the token of the requested move, which contains the relay's attempt number
     */
    @Override
    public @Nullable Txn refusal(long sessionId, long cursor, int token) {
        if (moves.after(sessionId, cursor).stream().anyMatch(other -> MoveRecords.supersedes(other, token))) {
            return MoveRecords.SUPERSEDED;
        }
        return moves.isCompleteAfter(sessionId, cursor) ? null : MoveRecords.UNVERIFIED;
    }
}
