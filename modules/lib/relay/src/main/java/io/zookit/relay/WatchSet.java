package io.zookit.relay;

import io.zookit.model.OpCode;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect.WatchTotals;
import io.zookit.wire.Xid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The watches of a session: for each path, a bit mask of watch kinds.
 *
 * <p>A member removes a one-time watch without an event if the client may not read the change. The relay cannot see
 * that and restores the watch, as the client itself does when it reconnects.
 */
final class WatchSet {
    static final int DATA = 1;
    static final int CHILD = 2;
    static final int PERSISTENT = 4;
    static final int RECURSIVE = 8;

    /** Keeps a request far below the usual frame limit. */
    private static final int BATCH_BYTES = 64 << 10;

    private final Map<String, Integer> kindsByPath = new LinkedHashMap<>();
    private long bytes;

    void add(String path, int kinds) {
        if (kindsByPath.put(path, kinds(path) | kinds) == null) {
            bytes += heapBytes(path);
        }
    }

    void remove(String path, int kinds) {
        int left = kinds(path) & ~kinds;
        if (left != 0) {
            kindsByPath.put(path, left);
        } else if (kindsByPath.remove(path) != null) {
            bytes -= heapBytes(path);
        }
    }

    boolean has(String path, int kind) {
        return (kinds(path) & kind) != 0;
    }

    private int kinds(String path) {
        return kindsByPath.getOrDefault(path, 0);
    }

    boolean isEmpty() {
        return kindsByPath.isEmpty();
    }

    void clear() {
        kindsByPath.clear();
        bytes = 0;
    }

    long bytes() {
        return bytes;
    }

    WatchTotals totals() {
        int count = 0;
        long pathChars = 0;
        for (Map.Entry<String, Integer> entry : kindsByPath.entrySet()) {
            count += Integer.bitCount(entry.getValue());
            pathChars += entry.getKey().length();
        }
        return new WatchTotals(count, kindsByPath.size(), (int) Math.min(Integer.MAX_VALUE, pathChars));
    }

    private static long heapBytes(String path) {
        return Frames.ENTRY_BYTES + 2L * path.length();
    }

    /** Sends the requests that restore all watches. */
    void restore(Consumer<byte[]> member) {
        List<String> batch = new ArrayList<>();
        long batchBytes = 0;
        int left = kindsByPath.size();
        for (String path : kindsByPath.keySet()) {
            batch.add(path);
            batchBytes += heapBytes(path);
            if (--left == 0 || batchBytes >= BATCH_BYTES) {
                member.accept(setWatches(Xid.RELAY_WATCHES, 0, batch));
                batch.clear();
                batchBytes = 0;
            }
        }
    }

    /** Returns a setWatches2 request for some paths. Its list of exist watches is empty, because the replay treats them as data watches. */
    byte[] setWatches(int xid, long zxid, List<String> paths) {
        JuteWriter writer = new JuteWriter(64);
        int frame = writer.beginFrame();
        writer.writeInt(xid);
        writer.writeInt(OpCode.SET_WATCHES2.code());
        writer.writeLong(zxid);
        for (int kind : new int[] {DATA, 0, CHILD, PERSISTENT, RECURSIVE}) {
            writer.writeStrings(paths.stream().filter(path -> has(path, kind)).toList());
        }
        writer.endFrame(frame);
        return writer.toByteArray();
    }
}
