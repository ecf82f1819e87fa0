package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.LoggedTxn;
import java.util.HashMap;
import java.util.Map;

/** Checks invariant I23: a leader steps down after applying a reconfiguration that removes it from the voters. */
final class RemovedLeaderChecker implements Checker {
    private final CommittedMemberships members;
    private final Map<Long, Long> applied = new HashMap<>();

    RemovedLeaderChecker(CommittedMemberships members) {
        this.members = members;
    }

    @Override
    public void applied(ServerView server, StoredTxn txn, LoggedTxn logged, long digest, boolean isNew) {
        applied.put(server.id(), txn.zxid());
    }

    @Override
    public void loaded(ServerView server, long zxid) {
        applied.put(server.id(), zxid);
    }

    @Override
    public void leadsOn(ServerView server) {
        long zxid = Math.max(
                applied.getOrDefault(server.id(), 0L),
                Zxid.of(server.storage().epochs().current(), 0));
        if (!members.at(zxid).isVoter(server.id())) {
            throw server.breaks(
                    "I23",
                    "goes on leading after " + Zxid.text(zxid) + ", where it has no vote in "
                            + members.at(zxid).members());
        }
    }
}
