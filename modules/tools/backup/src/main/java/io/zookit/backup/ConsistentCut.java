package io.zookit.backup;

import io.zookit.backup.ChangedZnodes.Entry;
import io.zookit.backup.ChangedZnodes.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A candidate zxid for a consistent backup, together with the state at that zxid of every znode that changed during the
 * backup. The candidate is incomplete while a changed znode has not been read yet. If such a znode changes again before
 * it is read, its state at this zxid is lost and the candidate becomes invalid.
 */
final class ConsistentCut {
    /**
     * The state of a znode.
     *
     * @param offset its position in {@link ZnodeSpool}, if it is present
     */
    record ZnodeState(State state, long offset) {
        static final ZnodeState ABSENT = new ZnodeState(State.ABSENT, 0);
        /** A znode without any event: it was unchanged since the initial scan, or did not exist. */
        private static final ZnodeState UNCHANGED = new ZnodeState(State.UNREAD, 0);
    }

    private final ChangedZnodes changed;
    private final long zxid;
    private final Set<String> missing;
    /**
     * The state at this zxid of each znode that has changed since then, or that had not been read yet when this
     * candidate was created.
     */
    private final Map<String, ZnodeState> then = new HashMap<>();

    private boolean lost;

    ConsistentCut(ChangedZnodes changed, long zxid) {
        this.changed = changed;
        this.zxid = zxid;
        this.missing = new HashSet<>(changed.unread());
    }

    long zxid() {
        return zxid;
    }

    boolean misses(String path) {
        return missing.contains(path);
    }

    boolean isLost() {
        return lost;
    }

    boolean isWhole() {
        return !lost && missing.isEmpty();
    }

    void lose() {
        lost = true;
    }

    /** Records the state at this zxid of a znode that had not been read yet. */
    void found(String path, ZnodeState known) {
        missing.remove(path);
        then.put(path, known);
    }

    /** Preserves a znode's state before it is updated. */
    void keep(String path, @Nullable Entry entry) {
        if (!missing.contains(path)) {
            then.putIfAbsent(
                    path, entry == null ? ZnodeState.UNCHANGED : new ZnodeState(entry.state(), entry.offset()));
        }
    }

    /**
     * Returns the state of a znode at this zxid, or {@code null} if the result of the initial scan is still valid for
     * it.
     */
    @Nullable
    ZnodeState find(String path) {
        ZnodeState known = then.get(path);
        if (known != null) {
            return known == ZnodeState.UNCHANGED ? null : known;
        }
        Entry entry = changed.find(path);
        return entry == null ? null : new ZnodeState(entry.state(), entry.offset());
    }

    /** Returns the paths of the changed znodes that existed at this zxid, parents first. */
    List<String> present() {
        Set<String> paths = new HashSet<>(changed.paths());
        paths.addAll(then.keySet());
        List<String> present = new ArrayList<>();
        for (String path : paths) {
            ZnodeState known = find(path);
            if (known != null && known.state() == State.PRESENT) {
                present.add(path);
            }
        }
        present.sort(null);
        return present;
    }
}
