package io.zookit.cli.config;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.LocalServer;
import io.zookit.cli.common.StorageCopy;
import io.zookit.cli.common.StoredState;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Problem;
import io.zookit.server.ServerHeap;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.StorageOwnership;
import io.zookit.tree.HeapLayout;
import java.io.IOException;
import java.util.Optional;

/**
 * Compares a server's stored data with {@code limits.dataBytes}. It reads a {@link StorageCopy}, so a server with a standard
 * storage may be running.
 */
final class DataLimitCheck {
    /** The percentage of the limit from which the server logs a warning. */
    private static final int WARNING_PERCENT = 80;

    private static final String REMEDY = " Increase the heap (ZK_SERVER_HEAP or -Xmx) or delete znodes.";

    private DataLimitCheck() {}

    /** Returns a warning if the data is near or above the limit, or a note if it cannot be read. */
    static Optional<Problem> run(DataLocation place, ServerHeap heap, ToolContext context) {
        long limit = heap.dataLimitBytes(place.config());
        try {
            boolean hasData = StorageOwnership.isStandard(place.storage())
                    ? !place.files().isEmpty()
                    : place.hasFolder() || place.ownership().owner().equals(Optional.of(place.storage()));
            if (limit == 0 || !hasData) {
                return Optional.empty();
            }
            if (LocalServer.of(place).isPresent()) {
                return Optional.of(
                        new Problem(
                                Problem.Severity.NOTE,
                                "the data was not compared with limits.dataBytes, because a running server has this storage open"));
            }
            HeapLayout layout = new HeapLayout(heap.compressedReferences(), heap.regionBytes());
            return finding(
                    StorageCopy.read(place, context, StorageCopy.Scope.NEWEST_STATE, copy -> StoredState.of(copy)
                            .tree()
                            .heapBytes(layout)),
                    limit,
                    heap);
        } catch (IOException | StorageException | ToolException unreadable) {
            return Optional.of(new Problem(
                    Problem.Severity.NOTE,
                    "the data was not compared with limits.dataBytes: " + unreadable.getMessage()));
        } catch (OutOfMemoryError tooLarge) {
            // The tool has the same heap size as the server, so the server would run out of memory too. It is safe to
            // continue, because the partly loaded tree is no longer referenced.
            return Optional.of(
                    Problem.warning("the data does not fit into a heap of " + heap.maxBytes() + " bytes." + REMEDY));
        }
    }

    private static Optional<Problem> finding(long used, long limit, ServerHeap heap) {
        if (used < limit / 100 * WARNING_PERCENT) {
            return Optional.empty();
        }
        return Optional.of(
                Problem.warning("the data takes " + used + " bytes of heap, " + (used > limit ? "above" : "close to")
                        + " the limit of " + limit + " bytes (limits.dataBytes, with a heap of " + heap.maxBytes()
                        + " bytes). Above the limit, the server starts but refuses writes that add data." + REMEDY));
    }
}
