package io.zookit.history;

import io.zookit.model.Zxid;
import java.time.Instant;
import java.util.List;

/**
 * The range of zxids for which the znode tree can be reconstructed from the snapshots and logs. Times are in
 * milliseconds since 1970, or -1 if unknown.
 *
 * @param gaps the parts of the range that cannot be reconstructed, oldest first
 */
public record HistoryRange(long fromZxid, long fromTime, long toZxid, long toTime, List<Gap> gaps) {
    /** A range of zxids for which the tree cannot be reconstructed. Both bounds are exclusive. */
    public record Gap(long afterZxid, long untilZxid) {}

    /** Returns the range as a sentence. */
    @Override
    public String toString() {
        StringBuilder text =
                new StringBuilder("History reaches from " + point(fromZxid, fromTime) + " to " + point(toZxid, toTime));
        for (Gap gap : gaps) {
            text.append(", with a gap between " + Zxid.text(gap.afterZxid()) + " and " + Zxid.text(gap.untilZxid()));
        }
        return text.append('.').toString();
    }

    private static String point(long zxid, long time) {
        return "zxid " + Zxid.text(zxid) + (time < 0 ? "" : " (" + Instant.ofEpochMilli(time) + ")");
    }
}
