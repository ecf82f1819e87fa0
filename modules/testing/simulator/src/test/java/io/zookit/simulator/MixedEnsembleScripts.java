package io.zookit.simulator;

import static io.zookit.simulator.ScriptedCluster.SETTLE_MILLIS;

import io.zookit.model.ErrorCode;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.simulator.ScriptedClient.Call;
import io.zookit.simulator.ScriptedCluster.Builder;
import io.zookit.simulator.keeper.KeeperRequest;
import io.zookit.wire.QuorumMessage;

/** Scenarios in which one member emulates Apache ZooKeeper, or only one has a plugin. Server 3 is the first leader. */
final class MixedEnsembleScripts {

    private MixedEnsembleScripts() {}

    /** A follower does not forward an operation of a plugin that its leader lacks. The operation works once the follower leads. */
    static void leaderLacksAProtocolExtension(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().keeperMember(1).start();
        ScriptedClient client = cluster.connect(1);
        client.create("/part");
        int tryRemove = KeeperRequest.Operation.TRY_REMOVE.opcode();
        ClientOperation body = new ClientOperation.Delete("/part", KeeperRequest.ANY);
        long forwarded = cluster.received(3, QuorumMessage.Request.class);

        Call write = client.send(tryRemove, body);
        cluster.runFor(SETTLE_MILLIS);

        cluster.require("I30", "nothing is forwarded", cluster.received(3, QuorumMessage.Request.class) == forwarded);
        cluster.require("I30", "the client is disconnected", !write.isDone() && !client.isConnected());

        cluster.transferLeadership(3, 1);
        cluster.connect(1).send(tryRemove, body).await();
        cluster.confirm("the same request removes the znode", !cluster.hasZnode(1, "/part"));
        cluster.recover();
    }

    /** Under an Apache leader, a client that reconnects during the upgrade of its session reads its earlier write. */
    static void reconnectDuringASessionUpgrade(Builder ensemble) {
        ScriptedCluster cluster = ensemble.apacheMember(3)
                .sessions(SessionScope.LOCAL_UNTIL_EPHEMERAL)
                .start();
        ScriptedClient client = cluster.connect(1);

        cluster.block(3, 1);
        client.send(new ClientOperation.Create("/lock", "", true, false));
        cluster.await("the upgrade and the write are committed", () -> cluster.hasZnode(3, "/lock"));
        client.dial(1);
        cluster.runFor(SETTLE_MILLIS);
        cluster.confirm("the connection waits for the upgrade", !client.isConnected());

        cluster.unblock(3, 1);
        cluster.await("the first commit arrives", () -> cluster.received(1, QuorumMessage.Commit.class) == 1);
        cluster.block(3, 1);
        cluster.await("the session resumes", client::isConnected);
        Call read = client.startRead("/lock");
        cluster.runFor(SETTLE_MILLIS);
        cluster.confirm("the follower has not applied the write", !cluster.hasZnode(1, "/lock"));
        cluster.unblock(3, 1);

        cluster.require("I28", "the read sees the write", read.await().error() == ErrorCode.OK);
        cluster.recover();
    }

    /** A session that resumes on an Apache follower stays connected, even if its move is committed slowly. */
    static void slowMoveToAnApacheFollower(Builder ensemble) {
        ScriptedCluster cluster = ensemble.apacheMember(1).start();
        ScriptedClient client = cluster.connect(2);

        startSlowMove(cluster, client);
        cluster.recover();
        cluster.runFor(SETTLE_MILLIS);

        cluster.require("L12", "the client is connected", client.isConnected());
        client.create("/moved");
    }

    /** An Apache follower gets its revalidation responses in order, although the later one needs no commit. */
    static void revalidationOfAClosedSessionKeepsItsOrder(Builder ensemble) {
        ScriptedCluster cluster = ensemble.apacheMember(1).start();
        ScriptedClient moving = cluster.connect(2);
        ScriptedClient closed = cluster.connect(2);
        closed.closeSession();
        cluster.recover();

        startSlowMove(cluster, moving);
        closed.dial(1);
        cluster.await("the leader has both requests", () -> cluster.received(3, QuorumMessage.Revalidate.class) == 2);
        cluster.runFor(SETTLE_MILLIS);
        cluster.recover();

        cluster.eventually("L5", "both clients get a response", () -> moving.isConnected() && closed.isRefused());
    }

    /** Moves a session to server 1 while a quorum of the disks is stalled. */
    private static void startSlowMove(ScriptedCluster cluster, ScriptedClient client) {
        cluster.recover();
        cluster.stallDisk(2);
        cluster.stallDisk(3);
        client.dial(1);
        cluster.await("the move is proposed", () -> cluster.loggedZxid(1) > cluster.committedZxid());
        cluster.runFor(SETTLE_MILLIS);
        cluster.confirm("the move is not committed", cluster.loggedZxid(1) > cluster.committedZxid());
    }
}
