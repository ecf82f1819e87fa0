package io.zookit.simulator;

import static io.zookit.simulator.ScriptedCluster.SETTLE_MILLIS;
import static io.zookit.simulator.ScriptedCluster.SYNC_LIMIT_MILLIS;

import io.zookit.simulator.ScriptedCluster.Builder;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.wire.QuorumMessage;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/** Scenarios in which a member returns with an outdated, diverged or empty log. Server 3 is the first leader. */
final class RecoveryScripts {

    private static final int WRITES_AFTER_THE_SNAPSHOT = 10;
    private static final int WRITES_MAX = 200;

    /** Fills a log file in a few writes, so that a purge does not depend on when the storage starts a new file. */
    private static final String FILLER = "x".repeat(1_500);

    private RecoveryScripts() {}

    /** The leader purges the start of the range that it is about to send. The follower gets a snapshot instead of a gap. */
    static void logIsPurgedWhileItIsSent(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient writer = cluster.connect(3);
        writer.create("/value");
        cluster.recover();
        cluster.kill(1);
        long followerZxid = cluster.loggedZxid(1);
        writeUntil(
                cluster,
                writer,
                "the leader has a snapshot",
                () -> cluster.process(3).storage().snapshotZxid() != 0);
        for (int i = 0; i < WRITES_AFTER_THE_SNAPSHOT; i++) {
            writer.set("/value", "missed");
        }
        long lastMissed = cluster.committedZxid();
        TransactionLog log = cluster.process(3).plugin().log();

        cluster.holdTransfers(3, true);
        cluster.start(1);
        cluster.await("the leader starts to send its log", () -> cluster.received(1, QuorumMessage.Diff.class) == 1);
        writeUntil(cluster, writer, "the log is purged", () -> log.firstZxid() > followerZxid + 1);
        cluster.confirm("the end of the range is left", log.firstZxid() <= lastMissed);
        cluster.confirm("the transfer is still open", cluster.received(3, QuorumMessage.FollowerInfo.class) == 1);
        cluster.holdTransfers(3, false);

        cluster.recover();
        cluster.confirm("the follower has received a snapshot", cluster.received(1, QuorumMessage.Snap.class) > 0);
    }

    /** A write that only an isolated leader has logged disappears when that server rejoins. */
    static void uncommittedWriteIsTruncated(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient client = cluster.connect(3);
        client.create("/committed");
        cluster.recover();

        cluster.replaceLeaderUnnoticed();
        client.startCreate("/uncommitted");
        cluster.await("the old leader logs the write", () -> cluster.loggedZxid(3) > cluster.committedZxid());
        cluster.runFor(SETTLE_MILLIS);
        cluster.restart(3);
        cluster.confirm("the restart replays the write", cluster.hasZnode(3, "/uncommitted"));
        cluster.recover();

        cluster.confirm("the old leader was truncated", cluster.received(3, QuorumMessage.Trunc.class) == 1);
        cluster.require("I13", "the write is gone", !cluster.hasZnode(3, "/uncommitted"));
    }

    /** A wiped member that crashes with half of the history does not help a lagging member to a quorum. */
    static void halfSynchronizedMemberDoesNotVote(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient writer = cluster.connect(3);
        writer.create("/value");
        writeUntil(
                cluster,
                writer,
                "the leader has a snapshot",
                () -> cluster.process(3).storage().snapshotZxid() != 0);
        cluster.recover();
        cluster.stallDisk(2);
        writer.create("/acknowledged");
        long acknowledged = cluster.committedZxid();

        cluster.wipe(1);
        cluster.start(1);
        cluster.await("server 1 installs the snapshot", () -> cluster.appliedZxid(1) != 0);
        cluster.losePower(1);
        cluster.losePower(2);
        cluster.kill(3);
        cluster.confirm("server 1 has a part", cluster.loggedZxid(1) != 0 && cluster.loggedZxid(1) < acknowledged);
        cluster.confirm("server 2 lacks the write", cluster.loggedZxid(2) < acknowledged);
        cluster.start(1);
        cluster.start(2);
        cluster.runFor(2 * SYNC_LIMIT_MILLIS);

        cluster.require("I11", "servers 1 and 2 elect no leader", !cluster.serves(1) && !cluster.serves(2));
        cluster.recover();
        cluster.require("I11", "the write survives", cluster.hasZnode(1, "/acknowledged"));
    }

    /**
     * A leader that was elected with an empty log is wiped, and restarts while the others still report it as their
     * leader. It must not lead a member that has stored no transaction.
     */
    static void wipedLeaderDoesNotLeadAgain(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        // Only reports of the current round are considered. A wiped server enters round 2 when it receives the
        // membership.
        cluster.kill(3);
        cluster.await("server 2 leads", () -> cluster.leads(2));
        cluster.recover();
        cluster.kill(1);
        cluster.connect(2).create("/acknowledged");
        cluster.runFor(SETTLE_MILLIS);

        long epochAcks = cluster.received(2, QuorumMessage.AckEpoch.class);
        cluster.start(1);
        cluster.await(
                "server 1 starts to synchronize", () -> cluster.received(2, QuorumMessage.AckEpoch.class) > epochAcks);
        cluster.wipeUnnoticed(2);
        cluster.start(2);
        cluster.runFor(SETTLE_MILLIS);
        cluster.confirm("server 3 has not noticed the restart", cluster.serves(3));

        cluster.restart(1);
        cluster.confirm("server 1 has no transaction", cluster.loggedZxid(1) == 0);
        cluster.recover();
        cluster.require("I11", "the write survives", cluster.hasZnode(1, "/acknowledged"));
    }

    /**
     * Two wiped members open a session before the member with the data returns. They discard their history and adopt
     * that member's.
     */
    static void wipedMajorityOpensASession(Builder ensemble) {
        ScriptedCluster cluster = wipeMajority(ensemble);
        ScriptedClient client = cluster.connect(3);
        cluster.await("both commit the session", () -> cluster.hasSession(2, client) && cluster.hasSession(3, client));

        restoreFromServer1(cluster);
    }

    /** Two wiped members reach a later epoch than the member with the data, which nevertheless restores them. */
    static void wipedMajorityReachesALaterEpoch(Builder ensemble) {
        ScriptedCluster cluster = wipeMajority(ensemble);
        cluster.restart(2);
        cluster.restart(3);
        cluster.await("the empty servers elect again", () -> cluster.serves(2) && cluster.serves(3));
        cluster.confirm("their epoch is the later one", cluster.epoch(3) > cluster.epoch(1));

        restoreFromServer1(cluster);
    }

    /** Leaves the only copy of a znode on server 1, which is down, while the empty servers 2 and 3 serve. */
    private static ScriptedCluster wipeMajority(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        cluster.connect(3).create("/data");
        cluster.await(
                "server 1 records the commit",
                () -> cluster.process(1).storage().savedFloor() == cluster.committedZxid());
        cluster.runFor(SETTLE_MILLIS);
        cluster.expectMajorityLoss();
        cluster.kill(1);
        cluster.wipe(2);
        cluster.wipe(3);
        cluster.start(2);
        cluster.start(3);
        cluster.await("the empty servers elect a leader", () -> cluster.serves(2) && cluster.serves(3));
        return cluster;
    }

    private static void restoreFromServer1(ScriptedCluster cluster) {
        cluster.start(1);
        cluster.eventually(
                "L8",
                "every server serves the data",
                () -> LongStream.of(1, 2, 3).allMatch(id -> cluster.serves(id) && cluster.hasZnode(id, "/data")));
    }

    private static void writeUntil(
            ScriptedCluster cluster, ScriptedClient writer, String event, BooleanSupplier happened) {
        for (int i = 0; i < WRITES_MAX && !happened.getAsBoolean(); i++) {
            writer.set("/value", FILLER);
        }
        cluster.confirm(event, happened.getAsBoolean());
    }
}
