package io.zookit.cli.data;

import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;

/** Raises data versions and sequence counters above those that lost writes may have issued. Not thread-safe. */
final class StatMargins {
    private final int versionMargin;
    private final int counterMargin;
    private long tooHigh;

    StatMargins(int versionMargin, int counterMargin) {
        this.versionMargin = versionMargin;
        this.counterMargin = counterMargin;
    }

    /** Returns the raised stat. A value that is still 0 is kept, as in a restore. */
    PersistedStat raise(String path, PersistedStat stat) {
        if (ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER)) {
            return stat;
        }
        return new PersistedStat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                raise(stat.version(), versionMargin),
                raise(stat.cversion(), counterMargin),
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.pzxid());
    }

    private int raise(int value, int margin) {
        if (value > Integer.MAX_VALUE - margin) {
            tooHigh++;
            return value;
        }
        return value <= 0 ? value : value + margin;
    }

    /** Returns the number of values that were kept because the margin would overflow them. */
    long tooHigh() {
        return tooHigh;
    }
}
