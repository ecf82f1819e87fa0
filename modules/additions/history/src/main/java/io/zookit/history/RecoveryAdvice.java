package io.zookit.history;

import io.zookit.model.Txn;
import io.zookit.model.Zxid;

/** Suggests how to revert several deletions, without recreating the finished jobs of a work queue. Not thread-safe. */
final class RecoveryAdvice {
    /** A subtree in which more persistent znodes were created between the deletes is treated as a work queue. */
    private static final int CREATES_MAX = 100;

    private long deletes;
    private long creates;
    private long createsBetweenDeletes;

    /** Counts deletes that the advice is about. */
    void countDeletes(long count) {
        deletes += count;
        createsBetweenDeletes = creates;
    }

    /** Counts a write in the subtree if it creates a persistent znode. */
    void observe(Txn write) {
        if (deletes > 0 && isPersistentCreate(write)) {
            creates++;
        }
    }

    static boolean isPersistentCreate(Txn write) {
        return write instanceof Txn.Create create && !create.ephemeral();
    }

    /** Returns the advice for the deletes from a zxid on. */
    String text(String top, long firstZxid) {
        return text(top, firstZxid, deletes, createsBetweenDeletes);
    }

    static String text(String top, long firstZxid, long deletes, long createsBetweenDeletes) {
        String quoted = top.matches("[\\w/.-]+") ? top : "'" + top.replace("'", "'\\''") + "'";
        return createsBetweenDeletes > CREATES_MAX
                ? "Znodes were created and deleted continually, so reverting all " + deletes
                        + " deletes may recreate finished jobs. To find what was lost, run: zkTool.sh undelete --list "
                        + quoted
                : "To revert all " + deletes + " deletes, including those of finished jobs, run: zkTool.sh recover "
                        + quoted + " --deleted-since " + Zxid.text(firstZxid);
    }
}
