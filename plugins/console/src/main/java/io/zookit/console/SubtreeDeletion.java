package io.zookit.console;

import io.zookit.console.ServerSession.Answer;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Performs one step of a recursive delete. The browser repeats the request until the subtree is gone, so it can show
 * progress and cancel, and the server keeps no state between requests. If possible, one step deletes the whole subtree
 * atomically ({@link AtomicDeletion}).
 */
final class SubtreeDeletion {
    private static final int BATCH = 256;
    private static final int STEP_ZNODES = 4_096;
    /**
     * The number of listed children divided by this value is added to a step's deletion budget. Every step has to list
     * the children again, so deleting a fixed fraction rather than a fixed number keeps the total time linear.
     */
    private static final int STEP_SHARE = 8;

    private final Znodes znodes;
    private final PendingNames pending = new PendingNames();
    private long budget = STEP_ZNODES;
    private long deleted;

    private SubtreeDeletion(Znodes znodes) {
        this.znodes = znodes;
    }

    /**
     * Deletes some znodes of a subtree, children first.
     *
     * @param version the expected data version of the subtree's root
     * @param confirmed the number of znodes that the user agreed to delete; nothing is deleted if there are more
     * @return the number of znodes deleted, and whether the subtree is gone
     */
    static Map<String, Object> step(Znodes znodes, String top, int version, int confirmed) {
        if (top.equals(ZnodePath.ROOT) || Znodes.isSystem(top)) {
            throw new RefusedException(RefusedException.BAD_REQUEST, top + " cannot be deleted recursively");
        }
        // Try a plain delete of the subtree's root first. The server checks the permission and the version before it
        // returns NOT_EMPTY, so that error shows that both checks passed.
        ZnodeRequest delete = ZnodeRequest.delete(top, version);
        Answer attempt = znodes.attempt(delete);
        if (attempt.error() != ErrorCode.NOT_EMPTY.code()) {
            Znodes.check(attempt, delete);
            return Map.of("deleted", 1, "done", true);
        }
        int count = confirmedSize(znodes, top, confirmed);
        if (AtomicDeletion.attempt(znodes, top, version, confirmed)) {
            return Map.of("deleted", count, "done", true);
        }
        // The atomic deletion may have failed because the subtree grew beyond the confirmed size, so check again.
        confirmedSize(znodes, top, confirmed);
        return new SubtreeDeletion(znodes).run(top);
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

    private Map<String, Object> run(String top) {
        expand(top);
        long attempts = 0;
        while (!pending.isEmpty() && (attempts < budget || deleted == 0)) {
            attempts += deleteBatch();
        }
        return Map.of("deleted", deleted, "done", pending.isEmpty());
    }

    /**
     * Tries to delete the next batch of znodes. For a znode that is not empty, queues its children instead. Returns the
     * number of delete requests sent.
     */
    private int deleteBatch() {
        List<String> paths = pending.peek(BATCH);
        // Limit the batch to siblings. Their ancestors come next on the stack, and deleting an ancestor would fail if
        // any of the siblings still has children.
        String parent = ZnodePath.parent(paths.get(0));
        paths = paths.stream()
                .takeWhile(path -> ZnodePath.parent(path).equals(parent))
                .toList();
        List<Answer> answers = znodes.attemptAll(paths.stream()
                .map(path -> ZnodeRequest.delete(path, ZnodeRequest.ANY_VERSION))
                .toList());
        deleted += answers.stream()
                .filter(answer -> answer.error() == ErrorCode.OK.code())
                .count();
        List<String> parents = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            pending.pop();
            if (answers.get(i).error() == ErrorCode.NOT_EMPTY.code()) {
                parents.add(paths.get(i));
            } else if (answers.get(i).error() != ErrorCode.NO_NODE.code()) {
                check(answers.get(i), paths.get(i));
            }
        }
        long bytesMax = pending.bytes() + ResponseLimits.BUFFER_BYTES / 4;
        for (int i = 0; i < parents.size(); i++) {
            // Always queue the children of the last non-empty znode: those children end up on top of the stack, which
            // guarantees progress. If memory is short, the other non-empty znodes are requeued without their children.
            if (i == parents.size() - 1 || pending.bytes() < bytesMax) {
                expand(parents.get(i));
            } else {
                pending.push(parents.get(i));
            }
        }
        return paths.size();
    }

    private void expand(String path) {
        Answer answer = znodes.attempt(ZnodeRequest.read(OpCode.GET_CHILDREN, path));
        if (answer.error() != ErrorCode.NO_NODE.code()) {
            check(answer, path);
            List<String> children = Znodes.childNames(answer.body(), path);
            budget += children.size() / STEP_SHARE;
            pending.push(path);
            pending.pushChildren(path, children);
        }
    }

    private static void check(Answer answer, String path) {
        if (answer.error() == ErrorCode.NO_AUTH.code()) {
            throw new RefusedException(
                    RefusedException.FORBIDDEN,
                    "an ACL prevents deleting " + ResponseLimits.abbreviate(path)
                            + "; other znodes of the subtree may already have been deleted");
        }
        Znodes.check(answer, path);
    }
}
