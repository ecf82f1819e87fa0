package io.zookit.spi.metrics;

import io.zookit.spi.transport.PeerFacts;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Queries the history of znode changes on a running server. The results reveal all data regardless of ACLs, so the
 * caller must check {@link CallerAccess.Privilege#HISTORY} first. Thread-safe. Calls block, and their time and memory
 * are bounded. Parameters and results are those of the HTTP API in {@code docs/reference/recovery.md}. Failures are
 * {@link io.zookit.spi.storage.HistoryException}, {@link io.zookit.spi.storage.StorageException} or
 * {@link ServerBusyException}.
 */
public interface HistoryAccess {
    /** Returns the range of zxids and times that the history covers. */
    Map<String, @Nullable Object> range();

    /** Returns the newest changes of a znode or subtree. */
    Map<String, @Nullable Object> changes(Map<String, String> parameters);

    /** Returns the newest deletions within a subtree. */
    default Map<String, @Nullable Object> deletions(Map<String, String> parameters) {
        throw new ServerBusyException("This server cannot list deletions.");
    }

    /** Returns a znode or subtree as of a zxid or time. */
    Map<String, @Nullable Object> znodes(Map<String, String> parameters);

    /**
     * Recreates a deleted subtree, or reports what would be recreated (a dry run). The writes run as a client with the
     * given credentials.
     */
    Map<String, @Nullable Object> undelete(
            Map<String, String> parameters, PeerFacts client, String scheme, byte[] credentials);
}
