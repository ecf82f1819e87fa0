package io.zookit.backup;

import io.zookit.client.AccessList;
import io.zookit.client.ChildPage;
import io.zookit.client.Data;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import io.zookit.subtree.LinkedPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The first phase of a backup, which reads every znode once, parents first, with pipelined requests. Memory is bounded
 * by the pending requests and a few pages of child names.
 *
 * <p>If the server can list children with their stats, ephemeral znodes are skipped without being read. Data is never
 * taken from such a listing, because it lacks ACLs and container and TTL types, and does not distinguish null from
 * empty data.
 */
final class InitialScan {
    private static final int REQUESTS_MAX = 1_000;
    private static final long DATA_BYTES_MAX = 16 * 1024 * 1024;
    /** The maximum number of znodes read in one multiRead. Individual requests would take several times as long. */
    private static final int MULTI_READ_ZNODES_MAX = 100;

    private static final long MULTI_READ_BYTES_MAX = 1024 * 1024;
    /** The maximum number of pending getChildren requests. */
    private static final int LISTS_MAX = 50;
    /** No more znodes are read while this many parent znodes are waiting for their children to be listed. */
    private static final int PARENTS_MAX = 1_000;

    /** Receives the results. */
    interface Listener {
        void znode(ZnodeRead reading);

        /** The znode no longer exists, or is ephemeral. */
        void absent(String path);

        void end();
    }

    /** The children in a page that have not been read yet, and the cursor of the next page. */
    private record Names(LinkedPath parent, Iterator<String> remaining, String cursor) {}

    /** A znode whose children have yet to be listed. */
    private record Parent(LinkedPath link, int children, String cursor) {}

    /** A znode whose ACL and data length are known. */
    private record SizedZnode(LinkedPath link, String path, AccessList list) {}

    private final BackupSource source;
    private final Set<String> excluded;
    private final Listener listener;

    private final Deque<Names> names = new ArrayDeque<>();
    private final Deque<Parent> parents = new ArrayDeque<>();
    /** The top znode at first, and later the znodes that must be read again. */
    private final Deque<LinkedPath> pathsToRead = new ArrayDeque<>();
    /** Znodes whose data has yet to be read. */
    private final Deque<SizedZnode> awaitingData = new ArrayDeque<>();

    private int pendingRequests;
    private int pendingAclRequests;
    private int pendingListings;
    private long pendingDataBytes;
    /** The total path length of pending requests and of {@link #awaitingData}. */
    private long pathChars;

    /**
     * @param excluded the roots of subtrees to skip
     */
    InitialScan(BackupSource source, Set<String> excluded, Listener listener) {
        this.source = source;
        this.excluded = excluded;
        this.listener = listener;
    }

    void begin(String top) {
        pathsToRead.add(new LinkedPath(null, top));
        advance();
    }

    private void advance() {
        // Read data in full batches, or in a partial one if no pending ACL request can add to it.
        while (pendingDataBytes < DATA_BYTES_MAX
                && (awaitingData.size() >= MULTI_READ_ZNODES_MAX
                        || (pendingAclRequests == 0 && !awaitingData.isEmpty()))) {
            requestData();
        }
        while (pendingRequests < REQUESTS_MAX
                && awaitingData.size() < MULTI_READ_ZNODES_MAX
                && pathChars < BackupSource.PENDING_PATH_CHARS_MAX) {
            LinkedPath link = next();
            if (link != null) {
                requestAcl(link);
            } else if (!parents.isEmpty() && pendingListings < LISTS_MAX) {
                requestChildren(parents.pop());
            } else {
                break;
            }
        }
        if (pendingRequests == 0) {
            listener.end();
        }
    }

    private @Nullable LinkedPath next() {
        if (!pathsToRead.isEmpty()) {
            return pathsToRead.pop();
        }
        // Reading more znodes would only lengthen the backlog of listings.
        if (parents.size() >= PARENTS_MAX) {
            return null;
        }
        while (!names.isEmpty()) {
            Names last = names.peek();
            if (last.remaining().hasNext()) {
                return new LinkedPath(last.parent(), last.remaining().next());
            }
            names.pop();
            if (!last.cursor().isEmpty()) {
                parents.push(new Parent(last.parent(), 0, last.cursor()));
            }
        }
        return null;
    }

    /**
     * Requests a znode's ACL. The ACL is read before the data, because the stat in its response provides the data
     * length.
     */
    private void requestAcl(LinkedPath link) {
        String path = link.path();
        if (link.hasParent() && excluded.contains(path)) {
            return;
        }
        pathChars += path.length();
        pendingRequests++;
        pendingAclRequests++;
        source.accessList(path, list -> {
            pendingRequests--;
            pendingAclRequests--;
            if (list == null || EphemeralOwner.isSession(list.stat().ephemeralOwner())) {
                pathChars -= path.length();
                listener.absent(path);
            } else {
                awaitingData.add(new SizedZnode(link, path, list));
            }
            advance();
        });
    }

    private void requestData() {
        List<SizedZnode> requested = new ArrayList<>();
        long bytes = 0;
        long chars = 0;
        while (!awaitingData.isEmpty() && requested.size() < MULTI_READ_ZNODES_MAX && bytes < MULTI_READ_BYTES_MAX) {
            chars += awaitingData.element().path().length();
            if (chars > BackupSource.MULTI_READ_PATH_CHARS_MAX && !requested.isEmpty()) {
                break;
            }
            SizedZnode next = awaitingData.remove();
            bytes += next.list().stat().dataLength();
            requested.add(next);
        }
        long batchBytes = bytes;
        pendingRequests++;
        pendingDataBytes += batchBytes;
        source.multiRead(requested.stream().map(SizedZnode::path).toList(), response -> {
            pendingRequests--;
            pendingDataBytes -= batchBytes;
            for (int i = 0; i < requested.size(); i++) {
                dataReceived(
                        requested.get(i),
                        response == null ? null : response.parts().get(i).data());
            }
            advance();
        });
    }

    private void dataReceived(SizedZnode sized, @Nullable Data data) {
        String path = sized.path();
        pathChars -= path.length();
        if (data == null) {
            listener.absent(path);
            return;
        }
        Stat before = sized.list().stat();
        Stat stat = data.stat();
        if (before.czxid() != stat.czxid() || before.aversion() != stat.aversion()) {
            // The znode was re-created or its ACL changed after the ACL was read, so read the znode again.
            pathsToRead.add(sized.link());
            return;
        }
        listener.znode(ZnodeRead.of(path, data, sized.list().entries()));
        if (stat.numChildren() > 0) {
            parents.push(new Parent(sized.link(), stat.numChildren(), ChildPage.FIRST));
        }
    }

    private void requestChildren(Parent parent) {
        LinkedPath link = parent.link();
        String path = link.path();
        pathChars += path.length();
        pendingRequests++;
        pendingListings++;
        source.children(path, parent.children(), parent.cursor(), children -> {
            pendingRequests--;
            pendingListings--;
            pathChars -= path.length();
            if (children != null) {
                // Skip ephemeral children as if they did not exist. If a persistent znode later replaces an ephemeral
                // child, a watch event reports the creation.
                names.push(new Names(link, children.withoutEphemerals(), children.cursor()));
            }
            advance();
        });
    }
}
