package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.Unsynced;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.StorageEffects;

/** Effects that do nothing. */
public class NoOpEffects implements ZabEffects, StorageEffects {
    public NoOpEffects() {}

    @Override
    public void sendVote(long serverId, ElectionNotification vote) {}

    @Override
    public void connectElection(long serverId) {}

    @Override
    public void connectLeader(long link, long serverId) {}

    @Override
    public void send(long link, QuorumMessage message) {}

    @Override
    public void closeLink(long link, String reason) {}

    @Override
    public void sendLog(long link, long afterZxid, long throughZxid) {}

    @Override
    public void sendSnapshot(long link, long atLeastZxid, boolean blocks) {}

    @Override
    public void append(long zxid, byte[] record) {}

    @Override
    public void saveEpochs(long acceptedEpoch, long currentEpoch) {}

    @Override
    public void saveUnsynced(Unsynced unsynced) {}

    @Override
    public void truncate(long zxid) {}

    @Override
    public void reload() {}

    @Override
    public void installSnapshot(long link, long zxid) {}

    @Override
    public void commit(long zxid) {}

    @Override
    public void roleChanged(PeerState role, long epoch, long leader) {}

    @Override
    public void deliver(long link, QuorumMessage message) {}

    @Override
    public void membershipChanged(Membership membership) {}

    @Override
    public void stopped(String reason) {}
}
