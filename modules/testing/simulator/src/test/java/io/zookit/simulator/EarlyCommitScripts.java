package io.zookit.simulator;

import static io.zookit.simulator.ScriptedCluster.SETTLE_MILLIS;

import io.zookit.simulator.ScriptedClient.Call;
import io.zookit.simulator.ScriptedCluster.Builder;
import io.zookit.wire.QuorumMessage;
import java.util.stream.LongStream;

/** Scenarios in which a follower commits a write before its leader. With three voters, server 3 leads and server 1 is that follower. */
final class EarlyCommitScripts {
    private static final String PATH = "/acknowledged";

    private EarlyCommitScripts() {}

    /**
     * The follower crashes before it has saved its commit floor, and its ACK is lost. It rejoins the same epoch, and the leader fails
     * before the follower could log the write again.
     */
    static void followerRejoinsAheadOfItsLeader(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        commitAhead(cluster, cluster.connect(1));
        long zxid = cluster.loggedZxid(1);
        long epoch = cluster.epoch(3);
        cluster.reset(1, 3);
        cluster.losePower(1);
        cluster.confirm("the floor is not saved", cluster.savedFloor(1) < zxid);
        cluster.unblock(1, 3);

        cluster.start(1);
        cluster.await("the follower rejoins", () -> cluster.received(3, QuorumMessage.AckEpoch.class) > 0);
        cluster.confirm("the leader has not committed the write", cluster.leads(3) && !cluster.hasZnode(3, PATH));
        cluster.await("the leader decides", () -> cluster.loggedZxid(1) < zxid || !cluster.leads(3));
        cluster.confirm("no later epoch has started", cluster.epoch(1) == epoch);
        cluster.losePower(3);
        cluster.losePower(2);
        cluster.start(2);

        cluster.eventually("I11", "the write survives", () -> cluster.serves(2) && cluster.hasZnode(2, PATH));
        cluster.recover();
    }

    /** The follower has a snapshot of the write when its link breaks. The third voter supplies the commit, so the epoch continues. */
    static void thirdVoterSuppliesTheCommit(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        commitAhead(cluster, cluster.connect(1));
        long epoch = cluster.epoch(3);
        cluster.takeSnapshot(1);
        cluster.reset(1, 3);
        cluster.unblock(1, 3);
        cluster.await("the follower rejoins", () -> cluster.received(3, QuorumMessage.AckEpoch.class) > 0);
        cluster.confirm("the leader has not committed the write", !cluster.hasZnode(3, PATH));

        cluster.recover();
        cluster.require("L4", "the epoch continues", cluster.epoch(3) == epoch);
    }

    /** The follower's data is set aside while only the leader has another copy of the write. */
    static void followerIsRepairedAheadOfItsLeader(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        commitAhead(cluster, cluster.connect(1));
        cluster.takeSnapshot(1);
        cluster.reset(1, 3);
        cluster.kill(1);
        cluster.markDiverged(1);
        cluster.unblock(1, 3);

        cluster.start(1);
        cluster.eventually("L2", "the follower is repaired", () -> cluster.serves(1) && cluster.hasZnode(1, PATH));
        cluster.recover();
    }

    /** A client of the follower moves to the leader, which has not committed the client's write. */
    static void clientMovesToALeaderThatIsBehind(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        ScriptedClient client = cluster.connect(1);
        ScriptedClient other = cluster.connect(3);
        commitAhead(cluster, client);
        Call sync = other.send(new ClientOperation.Sync());
        Call read = other.startRead(PATH);
        client.dial(3);
        cluster.runFor(SETTLE_MILLIS / 2);
        cluster.require("I20", "the sync waits for the write", !sync.isDone());
        cluster.require("I20", "the leader does not serve the client yet", !client.isConnected());

        cluster.recover();
        cluster.eventually("I20", "the read after the sync sees the write", read::hasSucceeded);
        client.connectTo(3).set(PATH, "x");
    }

    /** A gateway tries to move a session from the follower to the leader while the follower is ahead. */
    static void sessionMovesWhileAFollowerIsAhead(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        ScriptedClient client = cluster.connectThroughGateway(1);
        commitAhead(cluster, client);
        client.startMove(3);
        cluster.runFor(SETTLE_MILLIS / 4);
        cluster.require("I20", "the session stays", !client.hasMoved() && client.isConnected());

        cluster.recover();
        client.startMove(3);
        cluster.eventually("L5", "the session moves", client::hasMoved);
        cluster.require(
                "I20",
                "the client still sees its write",
                client.startRead(PATH).await().value() != null);
        cluster.recover();
    }

    /** A transfer of the leadership to the third voter starts while the follower is ahead. */
    static void leadershipMovesWhileAFollowerIsAhead(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        commitAhead(cluster, cluster.connect(1));
        cluster.resumeDisk(2);
        cluster.unblock(1, 3);
        cluster.transferLeadership(3, 2);
        cluster.require("I11", "the new leader has the write", cluster.hasZnode(2, PATH));
        cluster.recover();
    }

    /** A write that only the leader has on its disk is not committed. */
    static void followerDiskStalls(Builder ensemble) {
        requireNoCommit(ensemble.heartbeats().start(), 1, 2);
    }

    /** The leader has proposed a second write when its disk completes the first, and then stalls. */
    static void leaderDiskStallsAfterOneWrite(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        ScriptedClient client = cluster.connect(3);
        cluster.runFor(SETTLE_MILLIS);
        cluster.recover();
        long before = cluster.committedZxid();
        cluster.stallDisk(1);
        cluster.stallDisk(2);
        Call first = client.startCreate("/first");
        cluster.await("the leader starts to log the write", () -> cluster.loggedZxid(3) > before);
        cluster.stallDisk(3);
        Call second = client.startCreate("/second");
        cluster.runFor(SETTLE_MILLIS / 4);
        cluster.resumeDisk(3);
        cluster.await("the leader's disk has a write", () -> cluster.process(3).promisedZxid() > before);
        cluster.stallDisk(3);
        cluster.confirm("it lacks the second", cluster.process(3).promisedZxid() == before + 1);

        cluster.resumeDisk(1);
        first.await();
        cluster.runFor(SETTLE_MILLIS);
        cluster.require("I5", "the second write is not committed", !second.isDone());
        cluster.recover();
    }

    /** A follower that is being synchronized gets no ACK. */
    static void followerIsBeingSynchronized(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        ScriptedClient client = cluster.connect(3);
        cluster.kill(1);
        client.create("/missed");
        cluster.start(1);
        cluster.await("the history arrives", () -> cluster.received(1, QuorumMessage.NewLeader.class) > 0);
        cluster.block(1, 3);
        cluster.stallDisk(2);
        client.startCreate(PATH);
        cluster.runFor(SETTLE_MILLIS);
        cluster.confirm("the follower does not serve yet", !cluster.serves(1));
        cluster.recover();
    }

    /** While commits wait for a lagging member, the other follower does not commit either. */
    static void commitsWaitForALaggingMember(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().smallHistory().start();
        ScriptedClient writer = cluster.connect(3);
        ScriptedClient other = cluster.connect(3);
        writer.create("/value");
        cluster.recover();
        cluster.block(2, 3);
        long last = cluster.committedZxid() + LeadershipScripts.LARGE_WRITES;
        LeadershipScripts.startLargeWrites(writer);
        awaitDurable(cluster, last);
        cluster.confirm("commits wait", cluster.process(3).node().committedZxid() < last);

        other.startCreate(PATH);
        awaitDurable(cluster, last + 1);
        cluster.confirm("commits still wait", cluster.process(3).node().committedZxid() < last);
        cluster.require("L20", "the follower waits too", !cluster.hasZnode(1, PATH));
        cluster.recover();
    }

    private static void awaitDurable(ScriptedCluster cluster, long zxid) {
        cluster.await(
                "a quorum has the write",
                () -> LongStream.of(1, 3).allMatch(id -> cluster.process(id).promisedZxid() >= zxid));
        cluster.runFor(SETTLE_MILLIS / 12);
    }

    /** With five voters, the leader and one follower are no quorum. */
    static void twoOfFiveVotersHaveAWrite(Builder ensemble) {
        requireNoCommit(ensemble.voters(5).heartbeats().start(), 2, 3, 4);
    }

    /** The leader and one follower are a quorum of the old membership, but not of the new one. */
    static void reconfigurationRemovesTheFollower(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        ScriptedClient operator = cluster.connectOperator(3);
        cluster.recover();
        long before = cluster.committedZxid();
        cluster.stallDisk(2);
        Call change = operator.send(LeadershipScripts.reconfigure(2, 3));
        cluster.runFor(SETTLE_MILLIS);

        cluster.require("I5", "it is not committed", cluster.committedZxid() == before);
        cluster.resumeDisk(2);
        cluster.eventually("L5", "the other follower commits it", change::hasSucceeded);
    }

    /** A follower that runs Apache ZooKeeper gets no ACK. */
    static void followerRunsApache(Builder ensemble) {
        requireNoAcknowledgement(ensemble.heartbeats().apacheMember(1).start());
    }

    /** A follower that serves observers gets no ACK. */
    static void followerIsAnObserverMaster(Builder ensemble) {
        requireNoAcknowledgement(ensemble.heartbeats().observerMasters().start());
    }

    private static void requireNoAcknowledgement(ScriptedCluster cluster) {
        requireNoCommit(cluster, 1, 2);
        cluster.require("I9", "the follower gets no ACK", cluster.received(1, QuorumMessage.Ack.class) == 0);
    }

    private static void requireNoCommit(ScriptedCluster cluster, long... stalled) {
        ScriptedClient client = cluster.connect(1);
        cluster.recover();
        LongStream.of(stalled).forEach(cluster::stallDisk);
        Call write = client.startCreate(PATH);
        cluster.runFor(SETTLE_MILLIS);
        cluster.require("I5", "the write is not committed", !write.isDone());
        cluster.recover();
        cluster.eventually("L5", "the write completes", write::hasSucceeded);
    }

    /** Lets server 1 commit a client's write, while the leader receives no ACK for it. */
    private static void commitAhead(ScriptedCluster cluster, ScriptedClient client) {
        // The commit floor of the first write is saved at once.
        client.create("/earlier");
        cluster.recover();
        long before = cluster.committedZxid();
        cluster.stallDisk(2);
        Call write = client.startCreate(PATH);
        cluster.await("the leader proposes", () -> cluster.process(3).node().lastZxid() > before);
        cluster.block(1, 3);
        cluster.runFor(SETTLE_MILLIS / 2);
        cluster.require("L28", "the follower responds without a COMMIT", write.hasSucceeded());
        cluster.confirm("the follower is ahead", !cluster.hasZnode(3, PATH));
    }
}
