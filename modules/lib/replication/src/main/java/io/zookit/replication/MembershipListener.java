package io.zookit.replication;

import io.zookit.zab.membership.Membership;

/** Receives membership changes. */
public interface MembershipListener {
    /** Called on the event loop when a new membership becomes active. */
    void changed(Membership before, Membership next);

    /**
     * Called when a membership that is not in the configuration has been stored with the data, so that the
     * configuration can be updated. Runs on the log thread, or before that thread starts.
     */
    void stored(Membership members);
}
