package io.zookit.cli.common;

import io.zookit.model.PersistedStat;
import io.zookit.model.RestorePaths;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.ZnodePath;
import java.io.PrintWriter;

/** Raises epochs, data versions and sequence counters above those that lost writes may have issued. Not thread-safe. */
public final class StatMargins {
    private final int versionMargin;
    private final int counterMargin;
    private long tooHigh;

    public StatMargins(int versionMargin, int counterMargin) {
        this.versionMargin = versionMargin;
        this.counterMargin = counterMargin;
    }

    /** Returns an epoch plus its margin, or fails if that leaves too few epochs for elections. */
    public static int raiseEpoch(long epoch, int margin) {
        if (epoch + margin > RestorePaths.EPOCH_MAX) {
            String cause = "The epoch would exceed " + RestorePaths.EPOCH_MAX;
            throw new ToolException(cause + ". Use a lower --epoch-margin.", ExitCodes.INVALID);
        }
        return (int) epoch + margin;
    }

    /** Returns the raised stat. A value that is still 0 is kept, as in a restore. */
    public PersistedStat raise(String path, PersistedStat stat) {
        if (path.equals(ZnodePath.CONFIG)) {
            return stat;
        }
        return new PersistedStat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                raise(stat.version(), versionMargin),
                raise(stat.cversion(), ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER) ? 0 : counterMargin),
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.pzxid());
    }

    private int raise(int value, int margin) {
        tooHigh += value > Integer.MAX_VALUE - margin ? 1 : 0;
        return SequenceNumbers.withMargin(value, margin);
    }

    /** Warns of the values that were kept because the margin would overflow them. Returns true if there were none. */
    public boolean report(PrintWriter out) {
        if (tooHigh > 0) {
            out.println(
                    "Warning: " + tooHigh + " versions or counters are too high to add the margin, and may repeat.");
        }
        return tooHigh == 0;
    }
}
