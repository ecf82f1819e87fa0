package io.zookit.console;

import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Response;
import io.zookit.subtree.SubtreeDeletion;
import io.zookit.subtree.SubtreeException;
import io.zookit.subtree.ZnodeRequest;
import java.util.Map;

/**
 * Performs one step of a recursive delete. The browser repeats the request until the subtree is gone, so it can show
 * progress and cancel, and the server keeps no state between requests. If possible, one step deletes the whole subtree
 * atomically ({@link AtomicDeletion}).
 */
final class DeleteHandler {
    private static final int STEP_LEAVES = 4_096;

    private DeleteHandler() {}

    /**
     * Deletes some znodes of a subtree, children first.
     *
     * @param version the expected data version of the subtree's root
     * @param confirmed the number of znodes that the user agreed to delete; nothing is deleted if there are more
     * @return the number of znodes deleted, and whether the subtree is gone
     */
    static Map<String, Object> step(Znodes znodes, String top, int version, int confirmed) {
        checkNotSystem(top);
        // Try a plain delete of the subtree's root first. The server checks the permission and the version before it
        // returns NOT_EMPTY, so that error shows that both checks passed.
        ZnodeRequest delete = ZnodeRequest.delete(top, version);
        Response attempt = znodes.attempt(delete);
        if (attempt.error() != ErrorCode.NOT_EMPTY.code()) {
            znodes.check(attempt, delete);
            return Map.of("deleted", 1, "done", true);
        }
        int count = confirmedSize(znodes, top, confirmed);
        if (AtomicDeletion.attempt(znodes, top, version, confirmed)) {
            return Map.of("deleted", count, "done", true);
        }
        // The atomic deletion may have failed because the subtree grew beyond the confirmed size, so check again.
        confirmedSize(znodes, top, confirmed);
        SubtreeDeletion deletion = SubtreeDeletion.step(top, STEP_LEAVES, ResponseLimits.NAMES_BYTES);
        try {
            deletion.run(znodes.session());
        } catch (SubtreeException rejected) {
            if (rejected.code() != ErrorCode.NO_AUTH) {
                throw rejected;
            }
            String cause = znodes.policyDenial(rejected.path(), Permissions.DELETE)
                    .or(() -> znodes.policyDenial(rejected.path(), Permissions.READ))
                    .map(RefusedException::getMessage)
                    .orElse("an ACL prevents deleting " + ResponseLimits.abbreviate(rejected.path()));
            throw new RefusedException(
                    RefusedException.FORBIDDEN, cause + "; other znodes of the subtree may already have been deleted");
        }
        return Map.of("deleted", deletion.deleted(), "done", deletion.isDone());
    }

    /** Refuses a subtree that contains the server's own znodes. */
    static void checkNotSystem(String top) {
        if (top.equals(ZnodePath.ROOT) || Znodes.isSystem(top)) {
            throw new RefusedException(RefusedException.BAD_REQUEST, top + " cannot be deleted recursively");
        }
    }

    /** Returns the number of znodes in a subtree, which must not exceed the confirmed number. */
    private static int confirmedSize(Znodes znodes, String top, int confirmed) {
        int count = znodes.subtreeSize(top);
        if (count > confirmed) {
            throw new RefusedException(
                    RefusedException.CONFLICT,
                    top + " now contains " + count + " znodes, but deleting " + confirmed + " was confirmed");
        }
        return count;
    }
}
