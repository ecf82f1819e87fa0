package io.zookit.simulator;

import static io.zookit.simulator.ScriptedCluster.SETTLE_MILLIS;

import io.zookit.simulator.ScriptedCluster.Builder;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.VotingState;
import java.util.List;
import java.util.stream.LongStream;

/** Scripts about edited server lines and forked histories. */
final class MembershipScripts {
    /** Enough time for several elections. */
    private static final int ELECTIONS_MILLIS = 5_000;

    private MembershipScripts() {}

    /** Two of five voters restart with three lines. They elect no leader until the third completes the old quorum. */
    static void editNeedsTheOldQuorum(Builder ensemble) {
        ScriptedCluster cluster = stoppedWithData(ensemble.voters(5), 5);
        startWith(cluster, 3, 1, 2);
        cluster.runFor(ELECTIONS_MILLIS);
        cluster.require("I40", "a minority of the old voters does not serve", !cluster.serves(1) && !cluster.serves(2));
        startWith(cluster, 3, 3);
        requireVoters(cluster, 3, 1, 2, 3);
    }

    /** A follower acknowledges the epoch of an edit and crashes. With its old lines, it then meets only an unedited member. */
    static void followerCrashesDuringAnEdit(Builder ensemble) {
        ScriptedCluster cluster = stoppedWithData(ensemble, 3);
        startWith(cluster, 2, 1, 2);
        cluster.await(
                "server 2 activates the edit",
                () -> cluster.process(2).node().membership().version() != 0);
        cluster.confirm(
                "server 1 has not", cluster.process(1).node().membership().version() == 0);
        cluster.kill(1);
        cluster.isolate(2);
        startWith(cluster, 3, 1, 3);
        cluster.runFor(ELECTIONS_MILLIS);
        cluster.require("I40", "the old lines elect no leader", !cluster.serves(1) && !cluster.serves(3));
    }

    /** Three voters grow to five, while one old and one new voter are down. */
    static void newVoterHelpsTheOldQuorum(Builder ensemble) {
        ScriptedCluster cluster = stoppedWithData(ensemble.voters(5), 5);
        startWith(cluster, 3, 1, 2, 3);
        requireVoters(cluster, 3, 1, 2, 3);
        stop(cluster, 3);
        cluster.wipe(4);
        startWith(cluster, 5, 1, 2, 4);
        requireVoters(cluster, 5, 1, 2, 4);
    }

    /** A full restart with unchanged lines keeps a reconfiguration, and one with edited lines replaces it. */
    static void reconfigurationOutlastsUnchangedLines(Builder ensemble) {
        ScriptedCluster cluster = ensemble.voters(5).start();
        cluster.connect(1).create("/data");
        String three = "server.1=machine1:2888:3888,server.2=machine2:2888:3888,server.3=machine3:2888:3888";
        cluster.connectOperator(5).send(new ClientOperation.Reconfigure(three));
        requireVoters(cluster, 3, 1, 2, 3);
        stop(cluster, 5);
        startWith(cluster, 5, 1, 2, 3);
        requireVoters(cluster, 3, 1, 2, 3);
        stop(cluster, 3);
        startWith(cluster, 2, 1, 2);
        requireVoters(cluster, 2, 1, 2);
    }

    /** A member that was left out of a restore does not win a later election, and leads once the others are emptied. */
    static void memberIsLeftOutOfARestore(Builder ensemble) {
        ScriptedCluster cluster = stoppedWithData(ensemble, 3);
        List<Runnable> backups = List.of(cluster.backUp(1), cluster.backUp(2));
        for (String path : List.of("/old", "/older")) {
            cluster.recover();
            cluster.connect(3).create(path);
            stop(cluster, 3);
        }
        cluster.expectMajorityLoss();
        backups.forEach(Runnable::run);
        startWith(cluster, 3, 1, 2);
        requireVoters(cluster, 3, 1, 2);
        cluster.connect(1).create("/restored");
        cluster.start(3);
        cluster.runFor(ELECTIONS_MILLIS);
        stop(cluster, 3);
        startWith(cluster, 3, 1, 3);
        cluster.runFor(ELECTIONS_MILLIS);
        cluster.require(
                "I41", "server 3 still abstains", cluster.process(3).node().votingState() == VotingState.CONFLICTING);
        cluster.start(2);
        cluster.eventually(
                "I41",
                "the restored members keep their history",
                () -> cluster.serves(1) && cluster.hasZnode(1, "/restored") && !cluster.hasZnode(1, "/older"));
        cluster.wipe(1);
        cluster.wipe(2);
        cluster.recover();
        cluster.require("I41", "the waiting member has kept its data", cluster.hasZnode(1, "/old"));
    }

    /** With two and with three of three voters, the links are reset at each step of a synchronization in turn. */
    static void linksAreResetDuringASynchronization(Builder ensemble) {
        ScriptedCluster cluster = stoppedWithData(ensemble.heartbeats(), 3);
        for (int running = 2; running <= 3; running++) {
            long[] ids = LongStream.rangeClosed(1, running).toArray();
            for (Class<? extends QuorumMessage> step : List.of(
                    QuorumMessage.FollowerInfo.class,
                    QuorumMessage.LeaderInfo.class,
                    QuorumMessage.AckEpoch.class,
                    QuorumMessage.NewLeader.class)) {
                long before = received(cluster, step);
                startWith(cluster, 3, ids);
                cluster.await(step.getSimpleName() + " arrives", () -> received(cluster, step) > before);
                cluster.reset(1, 2);
                cluster.reset(1, 3);
                cluster.reset(2, 3);
                cluster.runFor(Ensemble.TICK_MILLIS * Ensemble.INIT_LIMIT_TICKS - SETTLE_MILLIS);
                cluster.require(
                        "L25",
                        "all serve after a reset at " + step.getSimpleName(),
                        LongStream.of(ids).allMatch(cluster::serves));
                stop(cluster, 3);
            }
        }
    }

    private static long received(ScriptedCluster cluster, Class<? extends QuorumMessage> type) {
        return LongStream.of(1, 2, 3).map(id -> cluster.received(id, type)).sum();
    }

    private static ScriptedCluster stoppedWithData(Builder ensemble, int servers) {
        ScriptedCluster cluster = ensemble.start();
        cluster.connect(1).create("/data");
        stop(cluster, servers);
        return cluster;
    }

    private static void stop(ScriptedCluster cluster, int servers) {
        cluster.runFor(SETTLE_MILLIS);
        LongStream.rangeClosed(1, servers).forEach(cluster::kill);
        cluster.runFor(SETTLE_MILLIS);
    }

    private static void startWith(ScriptedCluster cluster, int voters, long... ids) {
        for (long id : ids) {
            cluster.editLines(id, voters);
            cluster.start(id);
        }
    }

    private static void requireVoters(ScriptedCluster cluster, int voters, long... ids) {
        cluster.eventually(
                "L24",
                voters + " voters have the data",
                () -> LongStream.of(ids)
                        .allMatch(id ->
                                cluster.serves(id) && cluster.voters(id) == voters && cluster.hasZnode(id, "/data")));
    }
}
