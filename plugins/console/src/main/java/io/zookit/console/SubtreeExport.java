package io.zookit.console;

import io.zookit.export.ExportWriter;
import io.zookit.export.SubtreeEntry;
import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.PendingNames;
import io.zookit.subtree.Response;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.ZnodeRequest;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Exports a subtree, returning one batch of znodes per HTTP request. Like {@code zkCli.sh cp},
 * it omits ephemeral znodes and {@code /zookeeper}, and fails if an ACL hides a znode. Thread-safe.
 */
final class SubtreeExport implements Traversal {
    private static final int BATCH_MAX = 256;
    private static final int PAGE_ZNODES = 5_000;

    private final Znodes znodes;
    private final String top;
    // All guarded by this.
    private final PendingNames pending = new PendingNames(ResponseLimits.NAMES_BYTES);
    private final ExportWriter writer = new ExportWriter();
    private int batchSize = 1;
    private long exported;
    private long ephemerals;
    private long masked;

    private volatile long heldBytes;

    SubtreeExport(Znodes znodes, String top) {
        this.znodes = znodes;
        this.top = top;
        pending.push(top);
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }

    /** Returns the next lines, the counts of znodes so far, and whether the export is complete. */
    @Override
    public synchronized Map<String, Object> next() {
        StringBuilder text = new StringBuilder();
        for (int visited = 0;
                !pending.isEmpty() && visited < PAGE_ZNODES && text.length() < ResponseLimits.PAGE_CHARS; ) {
            visited += exportBatch(text);
        }
        if (pending.isEmpty()) {
            text.append(writer.closingLine());
        }
        heldBytes = pending.bytes();
        return Map.of(
                "text",
                text.toString(),
                "exported",
                exported,
                "ephemerals",
                ephemerals,
                "masked",
                masked,
                "done",
                pending.isEmpty());
    }

    /**
     * Reads the next znodes in one batch and exports them. The export is depth-first, so when a znode has children, the
     * remaining responses of the batch are discarded and requested again later. To limit this waste, the batch size
     * grows only while all znodes of a batch are leaf nodes.
     *
     * @return the number of znodes visited
     */
    private int exportBatch(StringBuilder text) {
        List<String> paths = pending.take(batchSize);
        Iterator<Response> values = znodes.sendAll(OpCode.GET_DATA, paths).iterator();
        Iterator<Response> acls = znodes.sendAll(OpCode.GET_ACL, paths).iterator();
        int visited = 0;
        for (String path : paths) {
            visited++;
            boolean hasChildren = export(path, values.next(), acls.next(), text);
            if (hasChildren || text.length() >= ResponseLimits.PAGE_CHARS) {
                for (int i = paths.size() - 1; i >= visited; i--) {
                    pending.push(paths.get(i));
                }
                if (hasChildren) {
                    pushChildren(path);
                }
                batchSize = visited;
                return visited;
            }
        }
        batchSize = Math.min(BATCH_MAX, 2 * batchSize);
        return visited;
    }

    /** Appends the export line for a znode unless it is omitted. Returns whether its children must follow. */
    private boolean export(String path, Response value, Response acl, StringBuilder text) {
        boolean missing = value.error() == ErrorCode.NO_NODE.code() || acl.error() == ErrorCode.NO_NODE.code();
        if (!path.equals(top) && (missing || path.equals(ZnodePath.ZOOKEEPER))) {
            return false;
        }
        byte[] data =
                znodes.check(value, ZnodeRequest.read(OpCode.GET_DATA, path)).readBuffer();
        Stat stat = value.body().readStat();
        if (EphemeralOwner.isSession(stat.ephemeralOwner())) {
            ephemerals++;
            return false;
        }
        List<Acl> entries =
                znodes.check(acl, ZnodeRequest.read(OpCode.GET_ACL, path)).readAcls();
        text.append(writer.line(
                new SubtreeEntry(ZnodePath.relativize(top, path), data, entries, SequenceNumbers.counter(stat))));
        exported++;
        masked += entries.stream().anyMatch(SavedZnode::isMasked) ? 1 : 0;
        return stat.numChildren() > 0;
    }

    private void pushChildren(String path) {
        Response children = znodes.attempt(ZnodeRequest.read(OpCode.GET_CHILDREN, path));
        if (children.error() != ErrorCode.NO_NODE.code()) {
            pending.pushChildren(path, znodes.childNames(children, path));
        }
    }
}
