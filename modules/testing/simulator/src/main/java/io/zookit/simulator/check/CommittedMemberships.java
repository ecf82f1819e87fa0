package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.Reconfiguration;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The memberships defined by the reconfigurations in the committed history, and by edited lines. */
public final class CommittedMemberships {
    private final TreeMap<Long, Membership> from = new TreeMap<>();

    CommittedMemberships(Membership first) {
        from.put(0L, first);
    }

    /** Returns the latest committed membership. */
    public Membership now() {
        return from.lastEntry().getValue();
    }

    /** Returns the membership in effect after a transaction. */
    Membership at(long zxid) {
        return Objects.requireNonNull(from.floorEntry(zxid)).getValue();
    }

    /** Returns the membership that a transaction sets, or {@code null} if it is not a reconfiguration. */
    static @Nullable Membership in(StoredTxn txn) {
        return Reconfiguration.is(txn.record()) ? Reconfiguration.in(txn.zxid(), ByteBuffer.wrap(txn.record())) : null;
    }

    /** Records a membership that a server has activated. A membership from edited lines has no transaction. */
    public void activated(Membership next) {
        if (Zxid.counter(next.version()) == 0) {
            from.put(next.version(), next);
        }
    }

    /** Records a committed transaction. */
    void committed(StoredTxn txn) {
        Membership next = in(txn);
        if (next != null) {
            from.put(txn.zxid(), next);
        }
    }
}
