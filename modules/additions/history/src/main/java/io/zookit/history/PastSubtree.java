package io.zookit.history;

import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.HistoryException;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.SubtreeRecovery;
import java.util.List;
import java.util.NavigableMap;

/**
 * A subtree as it was at an earlier zxid.
 *
 * @param zxid the last transaction that the subtree reflects
 * @param znodes the znodes, sorted by path, so parents precede their children
 * @param ancestors the znodes that are included only as ancestors of the others, sorted by path
 */
public record PastSubtree(
        long zxid, NavigableMap<String, PastZnode> znodes, NavigableMap<String, PastZnode> ancestors) {
    /** Returns the znodes that can be restored, parents first. An ephemeral znode ends with its session. */
    public List<PastZnode> restorable() {
        return znodes.values().stream().filter(znode -> !znode.isEphemeral()).toList();
    }

    /** Returns the number of ephemeral znodes. */
    public long ephemerals() {
        return znodes.values().stream().filter(PastZnode::isEphemeral).count();
    }

    /**
     * Checks that the subtree existed.
     *
     * @throws HistoryException if it did not
     */
    public void requireZnodes(String path) {
        if (znodes.isEmpty()) {
            throw new HistoryException(
                    HistoryException.Reason.NOT_FOUND, path + " did not exist at zxid " + Zxid.text(zxid) + ".");
        }
    }

    /** Returns the state that a recovery writes. */
    public SubtreeRecovery.Source source(int versionMargin) {
        // The servers maintain the membership and the quota usage themselves.
        boolean skipsSystem = znodes.containsKey(ZnodePath.ROOT) || znodes.containsKey(ZnodePath.ZOOKEEPER);
        List<SavedZnode> saved = restorable().stream()
                .filter(znode -> !skipsSystem || !(znode.path() + "/").startsWith(ZnodePath.ZOOKEEPER + "/"))
                .map(PastZnode::saved)
                .toList();
        return new SubtreeRecovery.Source(
                saved, ancestors.values().stream().map(PastZnode::saved).toList(), zxid, versionMargin);
    }
}
