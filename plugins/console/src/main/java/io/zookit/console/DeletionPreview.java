package io.zookit.console;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.PendingNames;
import io.zookit.subtree.Response;
import io.zookit.subtree.ResponseBytes;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.Write;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a user may delete every znode of a subtree, so that a recursive delete does not stop halfway. It changes
 * nothing, and throws a {@link RefusedException} for the first znode that would remain. Thread-safe.
 *
 * <p>Only the server can evaluate an ACL, so this class sends deletes in transactions that are certain to be aborted.
 */
final class DeletionPreview implements Traversal {
    private static final int BATCH = 512;
    private static final int ZNODES_PER_STEP = 10_000;

    private final Znodes znodes;
    private final String top;
    /** The size of the pending names from which long child lists are postponed. A batch of short lists adds at most as much. */
    private final long postponeBytes;
    // All guarded by this.
    private final PendingNames pending;
    /** The znodes to visit again when no names are pending, because their child lists took too much memory. */
    private final PendingNames postponed;

    private long checked;

    /** Set if the subtree cannot be listed completely, but an {@link AtomicDeletion} removes all or nothing. The preview then ends. */
    private boolean isAtomic;

    private volatile long heldBytes;

    /** @param namesBytesMax the memory limit for the names that have yet to be visited */
    DeletionPreview(Znodes znodes, String top, long namesBytesMax) {
        // A plain delete may remove a leaf below /zookeeper, such as a quota.
        if (znodes.subtreeSize(top) > 1) {
            DeleteHandler.checkNotSystem(top);
        }
        this.znodes = znodes;
        this.top = top;
        this.postponeBytes = namesBytesMax / 4;
        this.pending = new PendingNames(namesBytesMax);
        this.postponed = new PendingNames(postponeBytes);
        pending.push(top);
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }

    /** Checks more znodes. Returns the total number checked, and whether the preview is complete. */
    @Override
    public synchronized Map<String, Object> next() {
        for (long until = checked + ZNODES_PER_STEP; !isDone() && checked < until; ) {
            List<String> paths = (pending.isEmpty() ? postponed : pending).take(BATCH);
            paths.forEach(this::checkPolicy);
            checkParentAcls(paths);
            checkAreLeaves(pushChildren(paths));
            checked += paths.size();
        }
        heldBytes = pending.bytes() + postponed.bytes();
        return Map.of("checked", checked, "done", isDone());
    }

    private boolean isDone() {
        return isAtomic || (pending.isEmpty() && postponed.isEmpty());
    }

    private void checkPolicy(String path) {
        znodes.policyDenial(path, Permissions.DELETE).ifPresent(denial -> {
            throw denial;
        });
    }

    /** Tries to delete one child for each distinct ACL of the parents, because each attempt is a transaction. */
    private void checkParentAcls(List<String> paths) {
        Map<String, String> childByParent = new LinkedHashMap<>();
        paths.forEach(path -> childByParent.putIfAbsent(ZnodePath.parent(path), path));
        Set<List<Acl>> seen = new HashSet<>();
        List<String> samples = new ArrayList<>();
        znodes.session().acls(List.copyOf(childByParent.keySet())).forEachRemaining(parent -> {
            List<Acl> acl = parent.ifReadable();
            if (acl == null || acl.stream().anyMatch(SavedZnode::isMasked) || seen.add(acl)) {
                samples.add(childByParent.get(parent.path()));
            }
        });
        tryDeletes(samples);
    }

    /** Lists the children of znodes, and returns the znodes that the user may not read. */
    private List<String> pushChildren(List<String> paths) {
        List<String> unreadable = new ArrayList<>();
        Iterator<String> requested = paths.iterator();
        for (Response response : znodes.sendAll(OpCode.GET_CHILDREN, paths)) {
            String path = requested.next();
            switch (response.code()) {
                case OK -> pushOrPostpone(path, response.bytes());
                case NO_AUTH -> unreadable.add(path);
                case NO_NODE -> {}
                default -> throw RefusedException.of(response.code(), ResponseLimits.abbreviate(path));
            }
        }
        return unreadable;
    }

    private void pushOrPostpone(String path, ResponseBytes children) {
        if (pending.bytes() > postponeBytes && children.remaining() > postponeBytes / BATCH) {
            postponed.push(path);
            // The later visit counts this znode.
            checked--;
        } else {
            pending.pushChildren(path, children);
        }
    }

    /** A znode that cannot be read can still be deleted, unless it has children and the deletion is not atomic. */
    private void checkAreLeaves(List<String> unreadable) {
        int parent = tryDeletes(unreadable).indexOf(ErrorCode.NOT_EMPTY);
        isAtomic = parent >= 0 && AtomicDeletion.isPossible(znodes, top);
        if (parent >= 0 && !isAtomic) {
            throw new RefusedException(
                    RefusedException.FORBIDDEN,
                    "an ACL or an authorization policy does not allow listing the children of "
                            + ResponseLimits.abbreviate(unreadable.get(parent)));
        }
    }

    /** Returns {@code NOT_EMPTY} for each znode that has children, and otherwise {@code NO_NODE}, with which the second delete aborts the first. */
    private List<ErrorCode> tryDeletes(List<String> paths) {
        List<ErrorCode> errors = znodes.session()
                .execute(paths.stream()
                        .map(path -> List.<Write>of(
                                new Write.Delete(path, Write.ANY_VERSION), new Write.Delete(path, Write.WRONG_VERSION)))
                        .toList());
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            ErrorCode error = errors.get(i);
            if (error == ErrorCode.NO_AUTH) {
                throw new RefusedException(
                        RefusedException.FORBIDDEN,
                        "the ACL of " + ResponseLimits.abbreviate(ZnodePath.parent(path)) + " does not allow deleting "
                                + ResponseLimits.abbreviate(path));
            }
            if (error != ErrorCode.NOT_EMPTY && error != ErrorCode.NO_NODE) {
                throw RefusedException.of(error, ResponseLimits.abbreviate(path));
            }
        }
        return errors;
    }
}
