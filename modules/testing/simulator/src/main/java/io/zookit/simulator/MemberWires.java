package io.zookit.simulator;

import io.zookit.ensemble.MemberLinks;
import io.zookit.ensemble.TransferLink;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.QuorumMessage;
import org.jspecify.annotations.Nullable;

/** Connects the ZAB implementation of one simulated server to its peers over the simulated network. */
record MemberWires(World world, SimulatedServer server, ElectionLinks elections, QuorumWires quorum)
        implements MemberLinks {
    @Override
    public void sendVote(long serverId, ElectionNotification vote) {
        elections.send(serverId, vote);
    }

    @Override
    public void connectElection(long serverId) {
        elections.connect(serverId);
    }

    @Override
    public void connectLeader(long link, long serverId) {
        world.trace(server.id(), "dials leader", serverId, link);
        quorum.dial(link, serverId);
    }

    @Override
    public void send(long link, QuorumMessage message) {
        QuorumWire wire = quorum.get(link);
        if (wire != null) {
            wire.send(message);
        }
    }

    @Override
    public void close(long link, String reason) {
        world.trace(server.id(), "closes link", link, 0);
        world.checkers.dispatch(checker -> checker.closes(server, link, reason));
        world.trace.log("link " + link + " of server " + server.id() + ": " + reason);
        quorum.close(link);
    }

    @Override
    public @Nullable TransferLink transfer(long link) {
        return quorum.get(link);
    }
}
