package io.zookit.integrity;

import java.util.Locale;

/** Whether a running server can trust its data. */
public enum DataState {
    /** No damage is known. */
    OK,
    /** The data in memory is valid, but a file that a restart needs is damaged and has not been replaced yet. */
    AT_RISK,
    /** The stored data is damaged. The member waits for its repair. */
    DAMAGED,
    /** A quorum has other data. The member waits for its repair. */
    DIVERGED,
    /** The member has set its data aside or lost it, and has not received the whole copy yet. */
    COPYING;

    /** Returns whether clients may see the data. */
    public boolean isTrusted() {
        return this == OK || this == AT_RISK;
    }

    /** Returns whether the member still has to set its data aside. */
    public boolean awaitsRepair() {
        return this == DAMAGED || this == DIVERGED;
    }

    /** Corrects for a member that already serves, although the removal of its sync mark is not durable yet. */
    public DataState whileServing(boolean serves) {
        return this == COPYING && serves ? OK : this;
    }

    /** Returns the name in status reports. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
