package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.export.SubtreeEntry;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.Write;
import org.jspecify.annotations.Nullable;

/** Finds a value that is too large for the target of {@code cp} or {@code mirror}, before the first write. */
final class SizeCheck {
    /** Values of this size need no check. */
    private static final int SMALL_BYTES = 64 << 10;

    private final Subtree source;
    private final ClusterSubtree target;
    private int largestBytes = SMALL_BYTES;
    private @Nullable SubtreeEntry largest;

    SizeCheck(Subtree source, ClusterSubtree target) {
        this.source = source;
        this.target = target;
    }

    /** Adds a znode that will be written. */
    void add(SubtreeEntry entry) {
        byte[] data = entry.data();
        if (data != null && data.length > largestBytes) {
            largestBytes = data.length;
            largest = entry;
        }
    }

    /**
     * Sends the largest value in a write that is certain to fail, because only the server knows its limit.
     *
     * @throws CommandException if the server closes the connection, as it does if a request is too large
     */
    void finish() {
        if (largest == null) {
            return;
        }
        SavedZnode znode = target.placed(largest);
        try {
            target.session().execute(new Write.SetData(znode.path(), znode.data(), Write.WRONG_VERSION));
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.CONNECTION_LOSS) {
                throw failure;
            }
            // This fails too if the server is unavailable.
            Client.await(target.client().sync(ZnodePath.ROOT));
            throw CommandException.failed(source.origin(largest.relativePath()) + " has " + largestBytes
                    + " bytes of data, which is more than the target accepts. See jute.maxbuffer.");
        }
    }
}
