package io.zookit.wire;

import java.util.Locale;

/**
 * Records whether this server's last synchronization with a leader was left incomplete. The value is stored durably,
 * because the log alone does not show whether it is complete. See {@code SyncMark}.
 */
public enum Unsynced {
    /** Nothing is known to be missing. */
    NO,
    /**
     * The server was empty when a leader with committed data started to synchronize it, and has not received all of it.
     * It has lost nothing that it acknowledged. It votes for servers with data and is not a candidate.
     */
    PART,
    /**
     * The server started empty, may have lost data, and has not been fully synchronized since. It abstains from
     * elections unless an operator has confirmed that nothing was lost.
     */
    YES,
    /**
     * The server cannot trust its data, which is corrupt or has diverged. It abstains and follows no leader, whatever an
     * operator has confirmed. Setting the data aside turns this value into {@link #YES}.
     */
    DAMAGED;

    /** Returns the stored form. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses the stored form. An empty text means that there is no mark, and an unknown one that data may be missing. */
    public static Unsynced parse(String text) {
        for (Unsynced mark : values()) {
            if (mark.text().equals(text)) {
                return mark;
            }
        }
        return text.isEmpty() ? NO : YES;
    }
}
