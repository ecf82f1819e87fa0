package io.zookit.cli.config;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.LocalServer;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.StorageCopy;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Problem;
import io.zookit.kernel.ServerMemory;
import io.zookit.server.ServerHeap;
import io.zookit.server.data.OpenData;
import io.zookit.server.data.RunningServerGuard;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.tree.HeapLayout;
import java.util.Optional;

/**
 * Compares a server's stored data with {@code limits.dataBytes}. If the storage has a read-only view, the server may be
 * running.
 */
final class DataLimitCheck {
    /** The percentage of the limit from which the server logs a warning. */
    private static final int WARNING_PERCENT = 80;

    private DataLimitCheck() {}

    /**
     * The result of the comparison.
     *
     * @param problem an error if the data does not fit the heap, a warning if it is near or above the limit, or a note if
     *     it was not loaded
     */
    record Result(Optional<Problem> problem, boolean compared, boolean aboveLimit) {
        static final Result FITS = new Result(Optional.empty(), true, false);
        static final Result SKIPPED = new Result(Optional.empty(), false, false);

        static Result notCompared(String reason) {
            return new Result(
                    Optional.of(new Problem(
                            Problem.Severity.NOTE, "the data was not compared with limits.dataBytes" + reason)),
                    false,
                    false);
        }
    }

    static Result run(DataLocation place, ServerHeap heap) {
        long limit = heap.dataLimitBytes(place.config());
        try {
            boolean hasData = StorageOwnership.isStandard(place.storage())
                    ? !place.directory().files().isEmpty()
                    : place.directory().hasFolder()
                            || place.directory().pluginOwner().equals(Optional.of(place.storage()));
            if (!hasData) {
                return Result.FITS;
            }
            if (LocalServer.of(place).isPresent()) {
                return Result.notCompared(", because a running server has this data open");
            }
            if (!ServerMemory.fitsTwice() && RunningServerGuard.isClientPortInUse(place.config())) {
                return Result.notCompared(
                        ", because a server is running and the memory is too small for a second heap");
            }
            HeapLayout layout = new HeapLayout(heap.compressedReferences(), heap.regionBytes());
            return finding(load(place).tree().heapBytes(layout), limit, heap);
        } catch (StorageException | ToolException unreadable) {
            return Result.notCompared(": " + unreadable.getMessage());
        } catch (OutOfMemoryError tooLarge) {
            // The tool has the same heap size as the server, so the server would run out of memory too. It is safe to
            // continue, because the partly loaded tree is no longer referenced.
            Problem error = Problem.error("the data does not fit into a heap of " + heap.maxBytes()
                    + " bytes. Increase the heap (ZK_SERVER_HEAP or -Xmx).");
            return new Result(Optional.of(error), true, true);
        }
    }

    private static Result finding(long used, long limit, ServerHeap heap) {
        if (limit == 0 || used < limit / 100 * WARNING_PERCENT) {
            return Result.FITS;
        }
        Problem warning = Problem.warning(
                "the data takes " + used + " bytes of heap, " + (used > limit ? "above" : "close to")
                        + " the limit of " + limit + " bytes (limits.dataBytes, with a heap of " + heap.maxBytes()
                        + " bytes). Above the limit, the server starts but refuses writes that add data. Increase the heap (ZK_SERVER_HEAP or -Xmx) or delete znodes.");
        return new Result(Optional.of(warning), true, used > limit);
    }

    private static RecoveredState load(DataLocation place) {
        if (!place.directory().hasReadOnlyView()) {
            return StorageCopy.read(place, false, RecoveredState::of);
        }
        try (OpenData data = place.directory().open(OpenData.Access.UNLOCKED)) {
            return RecoveredState.of(data.storage());
        }
    }
}
