package io.zookit.operation;

import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.tree.PendingTree;
import io.zookit.tree.PendingZnode;
import io.zookit.wire.JuteReader;
import java.util.List;

/**
 * The closeSession operation, which ends the caller's session and deletes its ephemeral znodes in one transaction.
 *
 * <p>The transaction lists the ephemeral znodes only if the list is short. A long list could exceed
 * {@code jute.maxbuffer}, and Apache ZooKeeper's servers and tools cannot read such a transaction. If the list is
 * omitted, each server finds the znodes in its own index. ZooKeeper 3.5 and earlier always omit the list, so all
 * versions understand that format. Closing a session is thus always one transaction, and a crash cannot leave only some
 * of its znodes deleted.
 */
public final class CloseSessionOperation implements WriteOperation<RequestBody> {
    private static final int LISTED_BYTES_MAX = 512 << 10;

    /** Bounds the memory in which the leader predicts the listed deletions. */
    private static final int LISTED_PATHS_MAX = 10_000;

    /** The maximum number of UTF-8 bytes per character of a path. */
    private static final int UTF_8_BYTES_MAX = 3;

    CloseSessionOperation() {}

    @Override
    public OpCode code() {
        return OpCode.CLOSE_SESSION;
    }

    @Override
    public RequestBody decode(JuteReader body) {
        return RequestBody.EMPTY;
    }

    @Override
    public boolean isAuthorized(RequestBody request, AccessCheck check, List<Id> identities) {
        return true;
    }

    @Override
    public Txn prepare(RequestBody request, PrepareContext context) {
        return end(context.pending(), context.header().sessionId());
    }

    /** Returns the transaction that ends a session, whether its client closed it or it expired. */
    public static Txn end(PendingTree pending, long sessionId) {
        if (pending.ephemeralCount(sessionId) > LISTED_PATHS_MAX) {
            return new Txn.CloseSession(null);
        }
        // After a snapshot was loaded, the tree has them in hash order, which must not determine the order of the
        // events.
        List<String> paths = pending.ephemerals(sessionId).stream().sorted().toList();
        long bytes = 0;
        for (String path : paths) {
            if (hasChildren(pending, path)) {
                // Only stored data can have such a znode. Its subtree goes with it, which a leader cannot predict.
                return new Txn.CloseSession(null);
            }
            bytes += Integer.BYTES + (long) path.length() * UTF_8_BYTES_MAX;
        }
        return new Txn.CloseSession(bytes > LISTED_BYTES_MAX ? null : paths);
    }

    /** Returns whether a znode will exist and have children. */
    public static boolean hasChildren(PendingTree pending, String path) {
        PendingZnode node = pending.find(path);
        return node != null && node.childCount() > 0;
    }

    @Override
    public boolean grows(RequestBody request) {
        return false;
    }
}
