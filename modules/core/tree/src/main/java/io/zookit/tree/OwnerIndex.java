package io.zookit.tree;

import io.zookit.model.EphemeralOwner;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Indexes the znodes that the server deletes automatically: ephemeral znodes by session and in creation order,
 * container znodes, and TTL znodes. The index holds full paths, which count toward the tree's heap.
 */
final class OwnerIndex {
    /**
     * The size threshold for rebuilding a session's set of paths. A set that has never been larger than this wastes too
     * little memory to be worth rebuilding.
     */
    private static final int REBUILT_SIZE_MIN = 12;

    private final boolean extendedTypes;
    private final HeapUsage usage;
    private final Map<Long, SessionPaths> ephemerals = new LinkedHashMap<>();
    private final PathList containers = new PathList();
    private final PathList ttlZnodes = new PathList();
    private int ephemeralCount;

    OwnerIndex(boolean extendedTypes, HeapUsage usage) {
        this.usage = usage;
        this.extendedTypes = extendedTypes;
    }

    /** Returns whether a raw ephemeral owner value is a session ID. */
    boolean isSession(long owner) {
        return isSession(owner, extendedTypes);
    }

    static boolean isSession(long owner, boolean extendedTypes) {
        return extendedTypes
                ? EphemeralOwner.isSession(owner)
                : owner != EphemeralOwner.PERSISTENT && owner != EphemeralOwner.CONTAINER;
    }

    /** Indexes a new znode, unless it is persistent. */
    void add(String path, long owner) {
        if (owner == EphemeralOwner.PERSISTENT) {
            return;
        }
        usage.addIndexEntry(path, 1);
        if (isSession(owner)) {
            SessionPaths owned = ephemerals.computeIfAbsent(owner, session -> new SessionPaths());
            usage.add(HeapUsage.Part.SESSION_INDEX, owned.paths.isEmpty() ? 1 : 0);
            owned.add(path);
            ephemeralCount++;
        } else {
            (owner == EphemeralOwner.CONTAINER ? containers : ttlZnodes).add(path);
        }
    }

    /** Removes a deleted znode from the index. */
    void remove(String path, long owner) {
        if (owner == EphemeralOwner.PERSISTENT) {
            return;
        }
        usage.addIndexEntry(path, -1);
        if (isSession(owner)) {
            SessionPaths owned = ephemerals.get(owner);
            if (owned != null && owned.remove(path)) {
                ephemeralCount--;
                if (owned.paths.isEmpty()) {
                    usage.add(HeapUsage.Part.SESSION_INDEX, -1);
                    ephemerals.remove(owner);
                }
            }
        } else {
            (owner == EphemeralOwner.CONTAINER ? containers : ttlZnodes).remove(path);
        }
    }

    int ephemeralCount() {
        return ephemeralCount;
    }

    int ephemeralCount(long sessionId) {
        SessionPaths owned = ephemerals.get(sessionId);
        return owned == null ? 0 : owned.paths.size();
    }

    Set<String> ephemerals(long sessionId) {
        SessionPaths owned = ephemerals.get(sessionId);
        return owned == null ? Set.of() : Collections.unmodifiableSet(owned.paths);
    }

    Map<Long, Set<String>> ephemeralsBySession() {
        Map<Long, Set<String>> bySession = new LinkedHashMap<>();
        ephemerals.forEach((session, owned) -> bySession.put(session, Collections.unmodifiableSet(owned.paths)));
        return bySession;
    }

    List<String> containers() {
        return containers.view();
    }

    List<String> ttlZnodes() {
        return ttlZnodes.view();
    }

    /** The paths of one session. A hash set never shrinks, so it is rebuilt when three quarters of it have been removed. */
    private static final class SessionPaths {
        private Set<String> paths = new LinkedHashSet<>();
        private int peakSize;

        void add(String path) {
            paths.add(path);
            peakSize = Math.max(peakSize, paths.size());
        }

        boolean remove(String path) {
            boolean removed = paths.remove(path);
            if (peakSize > REBUILT_SIZE_MIN && paths.size() < peakSize / 4) {
                paths = new LinkedHashSet<>(paths);
                peakSize = paths.size();
            }
            return removed;
        }
    }
}
