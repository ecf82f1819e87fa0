package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.ClientWrites;
import io.zookit.wire.LoggedTxn;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks invariant I24: no server discards a transaction that it has applied, even if a leader requests that. It also
 * checks that a server refuses a leader for this reason only after a majority of the servers have lost their data.
 */
final class CommitFloorChecker implements Checker {
    /** The newest transaction that each server has applied, or had in a snapshot. */
    private final Map<Long, Long> applied = new HashMap<>();

    private long firstWriteZxid;

    @Override
    public void applied(ServerView server, StoredTxn txn, LoggedTxn logged, long digest, boolean isNew) {
        applied.merge(server.id(), txn.zxid(), Math::max);
        if (isNew && firstWriteZxid == 0 && ClientWrites.isWrite(ByteBuffer.wrap(txn.record()))) {
            firstWriteZxid = txn.zxid();
        }
    }

    @Override
    public void loaded(ServerView server, long zxid) {
        applied.merge(server.id(), zxid, Math::max);
    }

    /** A server may apply a transaction before its own disk has it, so a crash can lose it. */
    @Override
    public void started(ServerView server) {
        applied.computeIfPresent(
                server.id(), (id, zxid) -> Math.min(zxid, server.storage().lastZxid()));
    }

    @Override
    public void wiped(ServerView server) {
        applied.remove(server.id());
    }

    @Override
    public void setsDataAside(ServerView server) {
        wiped(server);
    }

    @Override
    public void givesUpAfter(ServerView server, long zxid) {
        long floor = applied.getOrDefault(server.id(), 0L);
        if (floor < firstWriteZxid) {
            // The server may discard a history that contains only session transactions. No data is lost, because a
            // quorum that has the first write also has the session transactions before it.
            applied.put(server.id(), Math.min(floor, zxid));
        } else if (zxid < floor) {
            throw server.breaks(
                    "I24",
                    "gives up what it has after " + Zxid.text(zxid) + ", and " + Zxid.text(floor) + " is committed");
        }
    }

    @Override
    public void keepsHistory(ServerView server, String reason) {
        if (!server.isMajorityLost()) {
            throw server.breaks("I24", "refuses a leader that has everything: " + reason);
        }
    }
}
