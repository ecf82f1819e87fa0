package io.zookit.simulator.check;

import io.zookit.model.Txn;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.LoggedTxn;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Checks invariant I29: every response guarantees the session a minimum remaining lifetime. If any server responds to a
 * request that was sent at time t, no server applies the expiry of that session before t plus two thirds of the session
 * timeout.
 *
 * <p>Local sessions and ensembles with Apache members have no leases, and are not checked.
 */
public final class LeaseChecker implements Checker {
    private final LongSupplier nowMicros;
    private final Map<Long, Long> leaseEndMicros = new HashMap<>();
    private final Map<Long, Long> expiredMicros = new HashMap<>();

    LeaseChecker(LongSupplier nowMicros) {
        this.nowMicros = nowMicros;
    }

    /** Records that a client has received a response to a request that it sent at a time. */
    public void responded(long sessionId, long sentMicros, int timeoutMillis) {
        leaseEndMicros.merge(sessionId, sentMicros + timeoutMillis * 2_000L / 3, Math::max);
        check(sessionId);
    }

    /** Records that a client resumes its session with a timeout. A shorter timeout gives up the rest of a longer lease. */
    public void timeoutRequested(long sessionId, int timeoutMillis) {
        long endMicros = nowMicros.getAsLong() + timeoutMillis * 2_000L / 3;
        leaseEndMicros.computeIfPresent(sessionId, (id, granted) -> Math.min(granted, endMicros));
    }

    @Override
    public void applied(ServerView server, StoredTxn txn, LoggedTxn logged, long digest, boolean isNew) {
        if (isNew && logged.txn() instanceof Txn.CloseSession && logged.header().cxid() == 0) {
            expiredMicros.putIfAbsent(logged.header().sessionId(), nowMicros.getAsLong());
            check(logged.header().sessionId());
        }
    }

    private void check(long sessionId) {
        Long expired = expiredMicros.get(sessionId);
        long leaseEnd = leaseEndMicros.getOrDefault(sessionId, 0L);
        if (expired != null && expired < leaseEnd) {
            throw new Violation(
                    "I29",
                    "session 0x" + Long.toHexString(sessionId) + " expired " + (leaseEnd - expired)
                            + " us before the end of a lease that a response had granted");
        }
    }
}
