package io.zookit.wire;

import io.zookit.model.Zxid;
import java.util.Locale;

/** The stored evidence that a member's history has forked from that of its ensemble. */
public enum Fork {
    /** There is no such evidence. */
    NONE,
    /** The history has standalone writes, or has outlasted a conflict. The member may lead, but follows only a leader that continues it. */
    STANDALONE,
    /** A quorum has continued without this history. The member neither votes nor follows. */
    CONFLICT;

    /** Returns the stored form for a history that ends with a zxid. */
    public String text(long lastZxid) {
        return name().toLowerCase(Locale.ROOT) + " " + Zxid.epoch(lastZxid);
    }

    /**
     * Parses the stored form. It has expired if the log ends in another epoch: a leader has then continued this history,
     * possibly while a server that ignores the value used the data.
     */
    public static Fork parse(String text, long lastZxid) {
        for (Fork fork : values()) {
            if (fork.text(lastZxid).equals(text)) {
                return fork;
            }
        }
        return NONE;
    }
}
