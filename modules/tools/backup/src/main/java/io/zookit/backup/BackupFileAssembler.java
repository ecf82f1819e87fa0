package io.zookit.backup;

import io.zookit.client.Data;
import io.zookit.model.Stat;
import io.zookit.subtree.SavedZnode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes the captured znodes to the backup file, and rereads the stat of each znode to validate the captured state. ACL
 * changes trigger no watch event, but an unchanged ACL version proves that the saved ACL was current at the backup's
 * zxid. A znode that was deleted after that zxid cannot be checked, and keeps the ACL that was read. The stat also
 * reveals children that no watch event reported.
 */
final class BackupFileAssembler {
    private static final int REQUESTS_MAX = 20;
    /**
     * The maximum number of znodes validated in one multiRead. A multiRead also returns the data, so large znodes are
     * validated with individual requests.
     */
    private static final int MULTI_READ_ZNODES_MAX = 100;

    private static final int SMALL_DATA_BYTES = 4 * 1024;
    private static final int SHORT_PATH_CHARS = BackupSource.MULTI_READ_PATH_CHARS_MAX / MULTI_READ_ZNODES_MAX;
    private static final long DATA_BYTES_MAX = 8 * 1024 * 1024;

    /** Receives the result. */
    interface Listener {
        /**
         * Called when all znodes have been written and validated. The file is valid only if both lists are empty.
         *
         * @param changed znodes whose ACL differs from the one that was read
         * @param missing znodes that were not read because no event reported them
         */
        void delivered(List<String> changed, List<String> missing);
    }

    /**
     * A znode to write.
     *
     * @param listedZxid the zxid at which the znode's child list is known to be complete, from a getChildren response
     *     or from watch events
     */
    private record OutputZnode(ZnodeRead reading, long listedZxid) {
        SavedZnode znode() {
            return reading.znode();
        }
    }

    private final BackupSource source;
    private final ConsistentCut cut;
    private final ZnodeSpool spool;
    private final BackupWriter writer;
    private final Listener listener;

    private final ZnodeSpool.ScanCursor scanCursor;
    /**
     * The paths of the changed znodes that have already been written to the file. For these, a later read replaced the
     * read from the initial scan.
     */
    private final Set<String> writtenChangedPaths = new HashSet<>();
    /** The remaining changed znodes, written after the initial scan. */
    private @Nullable Iterator<String> remainingChangedPaths;

    private final List<String> staleAcls = new ArrayList<>();
    private final UnreportedZnodeFinder unreported;
    private int pendingRequests;
    private long pendingDataBytes;
    private boolean ended;

    BackupFileAssembler(
            BackupSource source, ConsistentCut cut, ZnodeSpool spool, BackupWriter writer, Listener listener) {
        this.source = source;
        this.cut = cut;
        this.spool = spool;
        this.writer = writer;
        this.listener = listener;
        this.scanCursor = spool.first();
        this.unreported = new UnreportedZnodeFinder(source, cut, this::advance);
    }

    void advance() {
        while (!ended && pendingRequests < REQUESTS_MAX && pendingDataBytes < DATA_BYTES_MAX && unreported.hasRoom()) {
            List<OutputZnode> batch = new ArrayList<>();
            OutputZnode next = next();
            // Collect small znodes for one multiRead. A large znode ends the batch, and gets a request of its own.
            while (next != null
                    && next.znode().dataBytes() <= SMALL_DATA_BYTES
                    && next.znode().path().length() <= SHORT_PATH_CHARS) {
                batch.add(next);
                next = batch.size() < MULTI_READ_ZNODES_MAX ? next() : null;
            }
            if (!batch.isEmpty()) {
                requestBatch(batch);
            }
            if (next != null) {
                requestStat(next);
            } else if (batch.size() < MULTI_READ_ZNODES_MAX) {
                ended = true;
                scanCursor.close();
            }
        }
        if (ended && pendingRequests == 0 && unreported.isDone()) {
            listener.delivered(staleAcls, unreported.found());
        }
    }

    private void requestBatch(List<OutputZnode> znodes) {
        long bytes = znodes.stream().mapToLong(each -> each.znode().size()).sum();
        pendingRequests++;
        pendingDataBytes += bytes;
        source.multiRead(znodes.stream().map(each -> each.znode().path()).toList(), response -> {
            pendingRequests--;
            pendingDataBytes -= bytes;
            for (int i = 0; i < znodes.size(); i++) {
                Data data = response == null ? null : response.parts().get(i).data();
                validateAndWrite(znodes.get(i), data == null ? null : data.stat());
            }
            advance();
        });
    }

    private void requestStat(OutputZnode output) {
        pendingRequests++;
        pendingDataBytes += output.znode().size();
        source.stat(output.znode().path(), stat -> {
            pendingRequests--;
            pendingDataBytes -= output.znode().size();
            validateAndWrite(output, stat);
            advance();
        });
    }

    private void validateAndWrite(OutputZnode output, @Nullable Stat stat) {
        ZnodeRead reading = output.reading();
        if (stat != null && reading.isSame(stat)) {
            unreported.checkChildren(reading.znode().path(), output.listedZxid(), stat);
            if (stat.aversion() != reading.aversion()) {
                staleAcls.add(reading.znode().path());
            }
        }
        try {
            writer.write(reading.finished(stat));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the next znode to write. Parents precede children: by scan order for the initial scan, and by path order
     * for newer znodes.
     */
    private @Nullable OutputZnode next() {
        if (remainingChangedPaths == null) {
            for (ZnodeRead reading = scanCursor.next(); reading != null; reading = scanCursor.next()) {
                String path = reading.znode().path();
                ConsistentCut.ZnodeState known = cut.find(path);
                if (known == null) {
                    return new OutputZnode(reading, reading.pzxid());
                }
                if (known.state() == ChangedZnodes.State.PRESENT) {
                    writtenChangedPaths.add(path);
                    ZnodeRead later = spool.later(known.offset());
                    return later.czxid() == reading.czxid() ? new OutputZnode(later, reading.pzxid()) : asNew(later);
                }
            }
            remainingChangedPaths = cut.present().stream()
                    .filter(path -> !writtenChangedPaths.contains(path))
                    .iterator();
        }
        if (!remainingChangedPaths.hasNext()) {
            return null;
        }
        ConsistentCut.ZnodeState known = cut.find(remainingChangedPaths.next());
        return known == null ? null : asNew(spool.later(known.offset()));
    }

    /** Wraps a znode created during the backup, whose children are all known from watch events. */
    private static OutputZnode asNew(ZnodeRead reading) {
        return new OutputZnode(reading, reading.czxid());
    }
}
