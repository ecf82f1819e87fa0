package io.zookit.simulator;

import io.zookit.simulator.check.ReferenceTree;
import io.zookit.simulator.check.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The active watches of one client. Checks invariant I18: a watch event arrives exactly once, before any response that
 * shows the change. A client that restores its watches on another server misses nothing.
 */
final class ClientWatches {
    private final Map<String, Open> open = new TreeMap<>();

    /**
     * An active watch.
     *
     * @param sinceZxid changes after this zxid fire the watch
     * @param existed whether the znode existed
     * @param certain whether every change after {@code sinceZxid} must fire the watch
     */
    private record Open(long sinceZxid, boolean existed, boolean certain) {}

    void set(String path, long zxid, boolean existed) {
        Open there = open.get(path);
        if (there == null || !there.certain()) {
            open.put(path, new Open(zxid, existed, true));
        } else {
            open.put(path, new Open(there.sinceZxid(), existed, true));
        }
    }

    void fired(long client, String path) {
        if (open.remove(path) == null) {
            throw new Violation("I18", "client " + client + " hears of " + path + " and has no watch there");
        }
    }

    /** Checks that no event is overdue when a response shows the state at the given zxid. */
    void shown(long client, ReferenceTree reference, long zxid) {
        for (Map.Entry<String, Open> entry : open.entrySet()) {
            Open watch = entry.getValue();
            long change = reference.firstChangeAfter(entry.getKey(), watch.sinceZxid());
            if (watch.certain() && change != 0 && change <= zxid) {
                throw new Violation(
                        "I18",
                        "client " + client + " sees 0x" + Long.toHexString(zxid)
                                + " and has not heard of the change of " + entry.getKey() + " at 0x"
                                + Long.toHexString(change));
            }
        }
    }

    /**
     * Returns the request that restores the watches on a new connection. A watch on a nonexistent znode need not fire
     * if the znode was created and deleted again while the client was disconnected.
     */
    ClientFrame.Rewatch bringAlong(long lastZxid) {
        List<String> data = new ArrayList<>();
        List<String> exists = new ArrayList<>();
        open.replaceAll((path, watch) -> {
            (watch.existed() ? data : exists).add(path);
            return watch.existed() ? watch : new Open(watch.sinceZxid(), false, false);
        });
        return new ClientFrame.Rewatch(lastZxid, List.copyOf(data), List.copyOf(exists));
    }

    /** Discards all watches at the end of the session. */
    void clear() {
        open.clear();
    }
}
