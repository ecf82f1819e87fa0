package io.zookit.subtree;

import io.zookit.model.Stat;
import java.util.HashMap;
import java.util.Map;

/** The state of the tree when an operation began. What other clients write after it is never replaced. Not thread-safe. */
public final class Baseline {
    private final long startZxid;
    private final long savedZxid;

    /** The ACL version of each znode that a dry run has found. An ACL change has no zxid. */
    private final Map<String, Integer> aversions = new HashMap<>();

    /** @param savedZxid the zxid of this ensemble at which the source was saved, or -1 */
    Baseline(long startZxid, long savedZxid) {
        this.startZxid = startZxid;
        this.savedZxid = savedZxid;
    }

    /** Returns the current state. */
    public static Baseline now(ZnodeSession session) {
        return new Baseline(session.sync(), -1);
    }

    /** Returns a baseline that protects each znode from the time when the writer reads it. */
    public static Baseline whenRead() {
        return new Baseline(Long.MAX_VALUE, -1);
    }

    void remember(String path, Stat stat) {
        aversions.putIfAbsent(path, stat.aversion());
    }

    boolean hadZnode(String path) {
        return aversions.containsKey(path);
    }

    /** Returns whether a znode is the one that was saved, and not a later one with its name. */
    boolean isOriginal(Stat stat) {
        return stat.czxid() <= savedZxid;
    }

    boolean hasNewerData(Stat stat) {
        return stat.mzxid() > startZxid;
    }

    boolean hasNewerAcl(String path, Stat stat) {
        return stat.czxid() > startZxid || aversions.getOrDefault(path, stat.aversion()) != stat.aversion();
    }
}
