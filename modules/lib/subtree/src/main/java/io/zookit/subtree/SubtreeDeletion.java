package io.zookit.subtree;

import io.zookit.model.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a subtree: lists it, and then deletes the znodes in reverse order, in pipelined batches. A blocking caller
 * uses {@link #run}. An asynchronous caller sends each {@link #next} batch itself and reports the responses. Not thread-safe.
 *
 * <p>The factory method selects one of three modes. A limit that a mode does not use is a {@code MAX_VALUE}.
 *
 * <pre>
 * mode      lists                               if a znode still has children
 * of        the whole subtree                   lists again; fails after RETRIES_MAX repetitions
 * ofListed  nothing                             fails
 * step      until leavesMax or a memory limit   leaves the znode for a later step
 * </pre>
 */
public final class SubtreeDeletion {
    private static final int BATCH_REQUESTS = 256;
    private static final int BATCH_CHARS_MAX = 1 << 20;

    /** The subtree is listed again at most this often because other clients have created znodes in it. */
    private static final int RETRIES_MAX = 5;

    /**
     * A step also deletes this fraction of the children that it lists. Every step has to list them again, so a fixed
     * number would make the total time quadratic.
     */
    private static final int CHILDREN_DIVISOR = 8;

    /** A step stops listing when the listed names reach this fraction of its memory limit, and stops descending when the unlisted ones do. */
    private static final int MEMORY_DIVISOR = 8;

    /** The znodes to list, or to delete, in this order. */
    public record Batch(boolean isListing, List<String> paths) {}

    private final String root;
    private final long bytesMax;

    /** The znodes whose children have yet to be requested. */
    private final PendingNames unlisted;

    private final Set<String> unreadable = new HashSet<>();

    /** The znodes to delete. Children are pushed after their parent, so they are deleted first. */
    private PathStack listed = new PathStack();

    private int batchRequests = BATCH_REQUESTS;
    private int retriesLeft;

    /** Whether a part of the subtree may be left for a later step. */
    private boolean isStep;

    /** The number of leaves after which a step stops listing. */
    private long leavesMax = Integer.MAX_VALUE;

    private long listedLeaves;
    private long listedChars;

    /** Whether the current listing batch has added any children to {@code unlisted}. */
    private boolean batchHasDescended;

    /** Whether a delete has found new children, so that the subtree is listed again after the remaining deletes. */
    private boolean needsRelisting;

    private boolean done;
    private int deleted;

    private SubtreeDeletion(String root, long bytesMax) {
        this.root = root;
        this.bytesMax = bytesMax;
        this.unlisted = new PendingNames(bytesMax);
    }

    /** Returns the deletion of a whole subtree, which holds its names in memory. */
    public static SubtreeDeletion of(String root) {
        SubtreeDeletion deletion = new SubtreeDeletion(root, Long.MAX_VALUE);
        deletion.unlisted.push(root);
        deletion.retriesLeft = RETRIES_MAX;
        return deletion;
    }

    /** Returns the deletion of exactly those znodes that the caller has listed, parents first. */
    public static SubtreeDeletion ofListed(String root, PathStack paths, int batchRequests) {
        SubtreeDeletion deletion = new SubtreeDeletion(root, Long.MAX_VALUE);
        deletion.listed = paths;
        deletion.batchRequests = batchRequests;
        return deletion;
    }

    /** Returns the deletion of about that many leaves and their emptied ancestors, within a memory limit. */
    public static SubtreeDeletion step(String root, int leaves, long bytesMax) {
        SubtreeDeletion deletion = new SubtreeDeletion(root, bytesMax);
        deletion.unlisted.push(root);
        deletion.isStep = true;
        deletion.leavesMax = leaves;
        return deletion;
    }

    /**
     * Sends all batches.
     *
     * @throws SubtreeException for the first znode that cannot be deleted
     */
    public void run(ZnodeSession session) {
        for (Batch batch = next(); batch != null; batch = next()) {
            if (batch.isListing()) {
                session.children(batch.paths()).forEachRemaining(this::recordListing);
            } else {
                delete(session, batch.paths());
            }
        }
    }

    private void recordListing(Reply<List<String>> reply) {
        // Deleting a leaf does not require the permission to read it.
        if (reply.error() == ErrorCode.NO_AUTH) {
            unreadable.add(reply.path());
            listedChars += reply.path().length();
        }
        recordChildren(reply.path(), Objects.requireNonNullElse(reply.ifReadable(), List.of()));
    }

    private void delete(ZnodeSession session, List<String> paths) {
        Iterator<ErrorCode> errors = session.execute(paths.stream()
                        .map(path -> List.<Write>of(new Write.Delete(path, Write.ANY_VERSION)))
                        .toList())
                .iterator();
        for (String path : paths) {
            ErrorCode error = errors.next();
            if (error == ErrorCode.NOT_EMPTY && unreadable.contains(path)) {
                error = ErrorCode.NO_AUTH;
            }
            if (!recordDelete(path, error)) {
                throw new SubtreeException(error, path);
            }
        }
    }

    /** Returns the next requests, or {@code null} at the end. All responses to the previous batch must be recorded. */
    public @Nullable Batch next() {
        if (needsRelisting && listed.isEmpty()) {
            needsRelisting = false;
            retriesLeft--;
            unlisted.push(root);
        }
        boolean isWithinLimits = listedLeaves < leavesMax && listedChars < bytesMax / MEMORY_DIVISOR;
        // Listing continues at least until the first leaf, because only a leaf can be deleted.
        if (!unlisted.isEmpty() && (listedLeaves == 0 || isWithinLimits)) {
            batchHasDescended = false;
            return new Batch(true, unlisted.take(batchRequests));
        }
        // The listing is complete, or has reached the limits of a step.
        List<String> paths = new ArrayList<>();
        for (long chars = 0; !listed.isEmpty() && paths.size() < batchRequests && chars < BATCH_CHARS_MAX; ) {
            String path = listed.pop();
            paths.add(path);
            chars += path.length();
        }
        return paths.isEmpty() ? null : new Batch(false, paths);
    }

    /** Records the children of a znode. Need not be called for a znode that no longer exists. */
    public void recordChildren(String path, List<String> children) {
        if (children.isEmpty()) {
            listedLeaves++;
        } else if (batchHasDescended && unlisted.bytes() > bytesMax / MEMORY_DIVISOR) {
            // Memory is short, so a later step takes this znode. One descent for each batch guarantees progress.
            return;
        } else {
            batchHasDescended = true;
            leavesMax += children.size() / CHILDREN_DIVISOR;
            unlisted.pushChildren(path, children);
        }
        listed.push(path);
        listedChars += path.length() - path.lastIndexOf('/');
    }

    /** Records the result of a delete. Returns false if the deletion must fail with that error. */
    public boolean recordDelete(String path, ErrorCode error) {
        if (error == ErrorCode.NOT_EMPTY) {
            needsRelisting = retriesLeft > 0;
            return needsRelisting || isStep;
        }
        boolean gone = error == ErrorCode.OK || error == ErrorCode.NO_NODE;
        deleted += error == ErrorCode.OK ? 1 : 0;
        done |= gone && path.equals(root);
        return gone;
    }

    /** Returns the number of znodes that this deletion has deleted. */
    public int deleted() {
        return deleted;
    }

    /** Returns whether the root of the subtree is gone. */
    public boolean isDone() {
        return done;
    }
}
