package io.zookit.console;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.subtree.Action;
import io.zookit.subtree.Reply;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.Write;
import io.zookit.subtree.ZnodeSession;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Finds the obstacles to an import that are not permissions: the parent of the target, the size of a znode, quotas, and a server that accepts no
 * writes. Only the server knows its limits, so this class sends it writes that are certain to be aborted. Not thread-safe.
 */
final class ImportRehearsal {
    /** Keeps the transaction below the default {@code jute.maxbuffer}. */
    private static final int TRANSACTION_BYTES_MAX = 768 << 10;

    /** Requests of this size need no check. */
    private static final int SMALL_BYTES = 64 << 10;

    private final ZnodeSession session;
    private final ImportFile file;
    private final List<Write> writes = new ArrayList<>();
    private long writeBytes;
    private long largestBytes = SMALL_BYTES;

    ImportRehearsal(ZnodeSession session, ImportFile file) {
        this.session = session;
        this.file = file;
    }

    /** Checks the parent of the target. The file contains all other parents. */
    void checkParent() {
        if (file.top().equals(ZnodePath.ROOT)) {
            return;
        }
        String parent = ZnodePath.parent(file.top());
        Reply<Stat> reply = session.stats(List.of(parent)).next();
        Stat stat = reply.ifReadable();
        if (reply.error() == ErrorCode.NO_NODE) {
            throw new RefusedException(
                    RefusedException.NOT_FOUND,
                    "the parent " + ResponseLimits.abbreviate(parent) + " does not exist; create it first");
        }
        if (stat != null && EphemeralOwner.isSession(stat.ephemeralOwner())) {
            throw RefusedException.of(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS, parent);
        }
    }

    /** Checks that the server accepts a request with the data of a znode, unless it has accepted a larger one. */
    void checkSize(SavedZnode znode) {
        long bytes = znode.dataBytes() + (long) znode.path().length();
        if (bytes <= largestBytes) {
            return;
        }
        try {
            session.execute(new Write.SetData(znode.path(), znode.data(), Write.WRONG_VERSION));
        } catch (ServerBusyException closed) {
            // A server closes the connection of a request that is too large. This fails too if the cause was another.
            session.sync();
            throw new RefusedException(
                    RefusedException.TOO_LARGE,
                    "line " + file.lineOf(znode.path()) + " has " + znode.dataBytes()
                            + " bytes of data, which is more than the server accepts; see jute.maxbuffer");
        }
        largestBytes = bytes;
    }

    /** Adds the write of a znode to the transaction, until that is full. Parents must precede their children. */
    void add(Action action, SavedZnode znode) {
        writeBytes += znode.size() + 2L * znode.path().length();
        if (writeBytes <= TRANSACTION_BYTES_MAX) {
            writes.add(
                    action == Action.CREATE
                            ? new Write.Create(
                                    znode.path(), znode.data(), file.withAcl() ? znode.acl() : Acl.OPEN_UNSAFE)
                            : new Write.SetData(znode.path(), znode.data(), Write.ANY_VERSION));
        }
    }

    /**
     * Sends the transaction, which ends with a check that fails.
     *
     * @return the number of writes that the server has checked against its quotas
     * @throws RefusedException if the server would reject them
     */
    int finish() {
        List<Write> transaction = new ArrayList<>(writes);
        transaction.add(new Write.Check(
                ZnodePath.child(file.top(), "zookit-dry-run-" + UUID.randomUUID()), Write.WRONG_VERSION));
        ErrorCode result;
        try {
            result = session.execute(List.of(transaction)).get(0);
        } catch (ServerBusyException closed) {
            // The operator has lowered jute.maxbuffer, which does not prevent the smaller writes of the import.
            session.sync();
            return 0;
        }
        if (result == ErrorCode.QUOTA_EXCEEDED || result == ErrorCode.API_ERROR || result == ErrorCode.NOT_READ_ONLY) {
            throw RefusedException.of(result, ResponseLimits.abbreviate(file.top()));
        }
        return writes.size();
    }
}
