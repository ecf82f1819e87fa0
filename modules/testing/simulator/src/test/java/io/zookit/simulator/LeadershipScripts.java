package io.zookit.simulator;

import static io.zookit.simulator.ScriptedCluster.SETTLE_MILLIS;
import static io.zookit.simulator.ScriptedCluster.SYNC_LIMIT_MILLIS;

import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.simulator.ScriptedClient.Call;
import io.zookit.simulator.ScriptedCluster.Builder;
import io.zookit.wire.QuorumMessage;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Scenarios about reconfiguration, and about a leader whose followers or disk fail. */
final class LeadershipScripts {

    static final int LARGE_WRITES = 6;
    private static final int SHORT_PAUSE_MILLIS = 25;

    private LeadershipScripts() {}

    /** A leader that removes itself hands over, although its disk is stalled and a write follows the reconfiguration. */
    static void leaderRemovesItself(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient operator = cluster.connectOperator(3);
        ScriptedClient writer = cluster.connect(3);
        cluster.recover();
        long before = cluster.committedZxid();

        cluster.stallDisk(3);
        cluster.block(1, 3);
        operator.send(reconfigure(1, 2));
        cluster.await("the reconfiguration is proposed", () -> cluster.loggedZxid(2) == before + 1);
        writer.startCreate("/behind");
        cluster.await("a write is proposed behind it", () -> cluster.loggedZxid(2) == before + 2);
        cluster.unblock(1, 3);
        cluster.await("the reconfiguration is committed", () -> cluster.committedZxid() > before);
        // The leader must not depend on seeing its followers leave.
        cluster.block(1, 3);
        cluster.block(2, 3);
        cluster.runFor(SETTLE_MILLIS);

        cluster.require("I23", "the removed leader has stepped down", !cluster.leads(3));
        cluster.eventually("L1", "a remaining voter leads", () -> cluster.leads(1) || cluster.leads(2));
        cluster.connect(1).create("/afterwards");
    }

    /** A reconfiguration from five voters to three is not committed by two of the three alone. */
    static void reconfigurationNeedsTheOldQuorum(Builder ensemble) {
        ScriptedCluster cluster = ensemble.voters(5).start();
        ScriptedClient operator = cluster.connectOperator(5);
        cluster.recover();
        long before = cluster.committedZxid();

        LongStream.of(1, 2, 3).forEach(cluster::stallDisk);
        Call change = operator.send(reconfigure(3, 4, 5));
        cluster.await(
                "a quorum of the new voters has logged it",
                () -> LongStream.of(4, 5).allMatch(id -> cluster.process(id).promisedZxid() > before));
        cluster.runFor(SETTLE_MILLIS);

        cluster.require("I5", "it is not committed", cluster.committedZxid() == before);
        cluster.resumeDisk(1);
        cluster.eventually("L5", "a third old voter commits it", change::hasSucceeded);
    }

    /** While one of three voters is down, the leader stays through a pause of the other, because nobody could replace it. */
    static void lastFollowerPauses(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        ScriptedClient client = cluster.connect(3);
        cluster.kill(1);
        cluster.runFor(2 * SYNC_LIMIT_MILLIS);

        cluster.pause(2, SYNC_LIMIT_MILLIS * 3 / 4);
        Call write = client.startCreate("/value");
        cluster.runFor(SYNC_LIMIT_MILLIS * 2 / 3);

        cluster.confirm("the leader has had no quorum beyond the heartbeat timeout", !write.isDone());
        cluster.require("L21", "the leader stays", cluster.leads(3));
        cluster.eventually("L21", "the write completes", write::hasSucceeded);
        cluster.recover();
    }

    /** The last running member keeps its clients beyond the usual wait for a leader, because no other could serve them. */
    static void lastFollowerDies(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        ScriptedClient client = cluster.connect(3);
        cluster.kill(1);
        cluster.runFor(2 * SYNC_LIMIT_MILLIS);

        cluster.kill(2);
        cluster.await("the leader steps down", () -> !cluster.serves(3));
        cluster.runFor(EnsembleOptions.DEFAULT.leaderWaitMillis() + SYNC_LIMIT_MILLIS);

        cluster.require("L21", "the client is still connected", client.isConnected());
        cluster.recover();
    }

    /** Large writes wait for a follower that pauses briefly, instead of making the leader drop it. */
    static void followerPausesDuringLargeWrites(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().smallHistory().start();
        ScriptedClient writer = cluster.connect(3);
        writer.create("/value");
        cluster.recover();

        cluster.pause(1, SHORT_PAUSE_MILLIS);
        long pausedAt = cluster.loggedZxid(1);
        Call last = startLargeWrites(writer);
        cluster.await("the other follower has the writes", () -> cluster.loggedZxid(2) == pausedAt + LARGE_WRITES);
        cluster.confirm("the paused follower lacks them", cluster.loggedZxid(1) == pausedAt);
        last.await();
        cluster.recover();

        cluster.require(
                "L20", "no follower has reconnected", cluster.received(3, QuorumMessage.FollowerInfo.class) == 0);
    }

    /** A leader whose disk stays stalled commits through its followers, and steps down once its backlog is full. */
    static void leaderDiskStaysStalled(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().smallHistory().start();
        ScriptedClient writer = cluster.connect(1);
        cluster.recover();

        cluster.stallDisk(3);
        writer.create("/value");
        cluster.confirm(
                "a write is committed without the leader's disk",
                cluster.process(3).promisedZxid() < cluster.committedZxid());
        startLargeWrites(writer);

        cluster.eventually("L3", "a follower takes over", () -> cluster.leads(1) || cluster.leads(2));
        cluster.connect(1).create("/afterwards");
        cluster.recover();
    }

    /** Pipelines writes that together exceed every limit of a small history, and returns the last one. */
    static Call startLargeWrites(ScriptedClient writer) {
        String value = "x".repeat(Ensemble.SMALL_LINK_BYTES_MAX);
        for (int i = 1; i < LARGE_WRITES; i++) {
            writer.startSet("/value", value);
        }
        return writer.startSet("/value", value);
    }

    static ClientOperation reconfigure(long... voters) {
        SortedMap<Long, Boolean> members = new TreeMap<>();
        LongStream.of(voters).forEach(id -> members.put(id, true));
        return new ClientOperation.Reconfigure(Ensemble.membership(members).text());
    }
}
