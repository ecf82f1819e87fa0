package io.zookit.simulator;

import static io.zookit.simulator.ScriptedCluster.SETTLE_MILLIS;

import io.zookit.model.Zxid;
import io.zookit.simulator.ScriptedCluster.Builder;
import io.zookit.wire.Branches;
import io.zookit.zab.driver.VotingState;
import java.util.List;
import java.util.stream.LongStream;

/** Scenarios in which a restore or a standalone run gives one zxid to two transactions. Server 3 is the first leader. */
final class ForkScripts {
    private static final int ELECTIONS_MILLIS = 5_000;

    /** More than a leader sends from its log. */
    private static final int MANY_WRITES = 250;

    private ForkScripts() {}

    /** Two restored members advance so far that they offer a snapshot to the third, which has a later write. */
    static void restoredMembersOfferASnapshot(Builder ensemble) {
        ScriptedCluster cluster = withData(ensemble);
        List<Runnable> backups = List.of(cluster.backUp(1), cluster.backUp(2));
        cluster.connect(3).create("/today");
        awaitSavedFloors(cluster, 3);
        restore(cluster, backups, MANY_WRITES);

        cluster.start(3);
        requireConflict(cluster, 3, "/today");
    }

    /** Two restored members repeat the epoch of the third, which has not saved its commit floor. */
    static void restoredMembersRepeatAnEpoch(Builder ensemble) {
        ScriptedCluster cluster = repeatEpoch(ensemble);
        cluster.clearCommitFloor(3);

        cluster.start(3);
        requireConflict(cluster, 3, "/today");
    }

    /** The member that was left out of a restore has damaged data. The leader's zxids cover its floor, but its history does not. */
    static void damagedMemberMeetsARepeatedEpoch(Builder ensemble) {
        ScriptedCluster cluster = repeatEpoch(ensemble);
        cluster.markDiverged(3);

        cluster.start(3);
        cluster.runFor(ELECTIONS_MILLIS);
        cluster.require("I43", "server 3 keeps its files", votingState(cluster, 3) == VotingState.DAMAGED);
    }

    /** A member with standalone writes has the same zxid as the others and the highest id when all start together. */
    static void standaloneWritesMeetAnElection(Builder ensemble) {
        ScriptedCluster cluster = writeWithoutServer3(ensemble, 3);
        String path = runStandaloneUpTo(cluster, 3, cluster.loggedZxid(2));

        LongStream.of(3, 1, 2).forEach(cluster::start);
        requireData(cluster, "/ensemble", 1, 2);
        requireConflict(cluster, 3, path);
    }

    /** A standalone run ends with the same zxid as the ensemble's epoch, so its member seems to lack only the next epoch. */
    static void standaloneRunEndsWithTheEpoch(Builder ensemble) {
        ScriptedCluster cluster = withData(ensemble);
        cluster.expectMajorityLoss();
        stop(cluster, 1);
        ScriptedClient client = cluster.connect(2);
        client.create("/ensemble");
        client.set("/ensemble", "x");
        stop(cluster, 2, 3);
        String path = runStandaloneUpTo(cluster, 1, cluster.loggedZxid(2));
        LongStream.of(2, 3).forEach(cluster::start);
        requireData(cluster, "/ensemble", 2, 3);

        cluster.start(1);
        requireConflict(cluster, 1, path);
    }

    /** A member has had only sessions as a standalone server. It neither replaces a committed write nor is locked out. */
    static void standaloneSessionsAreDiscarded(Builder ensemble) {
        ScriptedCluster cluster = writeWithoutServer3(ensemble, 0);
        for (int run = 0; run < 3; run++) {
            var unused = cluster.runStandalone(3, 0);
        }

        LongStream.of(3, 1).forEach(cluster::start);
        requireData(cluster, "/ensemble", 1, 3);
    }

    /** A former leader returns with uncommitted writes, after a quorum has adopted a standalone run with the same zxids. */
    static void uncommittedWriteMeetsAnAdoptedRun(Builder ensemble) {
        ScriptedCluster cluster = withData(ensemble);
        ScriptedClient client = cluster.connect(3);
        cluster.recover();
        cluster.expectMajorityLoss();
        cluster.isolate(3);
        List.of("/uncommitted", "/second", "/third").forEach(client::startCreate);
        cluster.await("the leader logs the writes", () -> cluster.loggedZxid(3) == cluster.loggedZxid(1) + 3);
        stop(cluster, 1, 2, 3);
        String path = runStandaloneUpTo(cluster, 2, cluster.loggedZxid(3));
        LongStream.of(1, 2).forEach(cluster::start);
        requireData(cluster, path, 1, 2);

        cluster.recover();
        cluster.require("I43", "the write is gone", !cluster.hasZnode(3, "/uncommitted"));
    }

    /** The supporters of a member with standalone writes have purged the transactions that they could compare with its run. */
    static void standaloneWritesMeetPurgedLogs(Builder ensemble) {
        ScriptedCluster cluster = writeWithoutServer3(ensemble, MANY_WRITES);
        String path = cluster.runStandalone(3, 2 * MANY_WRITES).get(0);
        long runZxid =
                Branches.parse(cluster.storedValue(3, "branches")).all().get(0).firstZxid();
        for (long id : List.of(1L, 2L)) {
            cluster.confirm("the log is purged", cluster.firstLoggedZxid(id) > runZxid);
        }

        LongStream.of(3, 1, 2).forEach(cluster::start);
        requireData(cluster, "/ensemble", 1, 2);
        requireConflict(cluster, 3, path);
    }

    /** A member has had only sessions as a standalone server, after ZooKeeper had named a snapshot after the start of an epoch. */
    static void standaloneSessionsFollowTheStartOfAnEpoch(Builder ensemble) {
        ScriptedCluster cluster = withData(ensemble);
        cluster.expectMajorityLoss();
        stop(cluster, 1, 2, 3);
        cluster.recover();
        cluster.takeSnapshot(1);
        stop(cluster, 1);
        cluster.connect(2).create("/ensemble");
        cluster.copySnapshot(1, Zxid.of(cluster.epoch(1), 0), writer -> writer);
        var unused = cluster.runStandalone(1, 0);
        cluster.confirm("the run starts the epoch", cluster.loggedZxid(1) == Zxid.of(cluster.epoch(1), 2));

        cluster.start(1);
        requireData(cluster, "/ensemble", 1, 2, 3);
    }

    /** ZooKeeper has written an uncommitted transaction to a snapshot, as it does after it has won an election. */
    static void snapshotHasAnUncommittedWrite(Builder ensemble) {
        ScriptedCluster cluster = withData(ensemble);
        ScriptedClient client = cluster.connect(3);
        cluster.recover();
        cluster.expectMajorityLoss();
        cluster.takeSnapshot(3);
        cluster.isolate(3);
        long committed = cluster.loggedZxid(3);
        client.startCreate("/uncommitted");
        cluster.await("the leader logs the write", () -> cluster.loggedZxid(3) > committed);
        stop(cluster, 1, 2, 3);
        cluster.copySnapshot(3, cluster.loggedZxid(3), DivergenceInjector.WrongCopy::new);
        LongStream.of(1, 2).forEach(cluster::start);
        requireData(cluster, "/data", 1, 2);
        cluster.connect(2).create("/ensemble");

        cluster.heal();
        cluster.start(3);
        requireData(cluster, "/ensemble", 3);
        cluster.require("I43", "the snapshot's content is gone", !cluster.hasZnode(3, DivergenceInjector.PATH));
    }

    /** A release that ignores the epoch ids has replaced a member's history. The outdated list does not lock that member out. */
    static void outdatedEpochIdsAreIgnored(Builder ensemble) {
        ScriptedCluster cluster = repeatEpoch(ensemble);
        String outdated = cluster.storedValue(3, "epochIds");
        cluster.confirm("server 3 has saved its ids", !outdated.isEmpty());
        cluster.wipe(3);
        cluster.recover();
        stop(cluster, 3);
        cluster.storeValue(3, "epochIds", outdated);

        cluster.start(3);
        requireData(cluster, "/afterwards", 1, 2, 3);
    }

    /** Leaves server 3 stopped with /today in the second epoch, while the others serve a longer second epoch of their own. */
    private static ScriptedCluster repeatEpoch(Builder ensemble) {
        ScriptedCluster cluster = withData(ensemble);
        stop(cluster, 1, 2, 3);
        List<Runnable> backups = List.of(cluster.backUp(1), cluster.backUp(2));
        cluster.recover();
        cluster.connect(3).create("/today");
        awaitSavedFloors(cluster, 3);
        restore(cluster, backups, 10);
        cluster.confirm("the epoch repeats", cluster.epoch(1) == cluster.epoch(3));
        return cluster;
    }

    /** Leaves all servers stopped. Only servers 1 and 2 have /ensemble, in the epoch in which the log of server 3 ends. */
    private static ScriptedCluster writeWithoutServer3(Builder ensemble, int updates) {
        ScriptedCluster cluster = ensemble.start();
        stop(cluster, 3);
        cluster.await("server 2 leads", () -> cluster.leads(2));
        cluster.connect(2).create("/data");
        cluster.recover();
        cluster.expectMajorityLoss();
        stop(cluster, 3);
        ScriptedClient client = cluster.connect(2);
        client.create("/ensemble");
        for (int i = 0; i < updates; i++) {
            client.set("/ensemble", "x");
        }
        stop(cluster, 1, 2);
        return cluster;
    }

    /** Returns a znode of a standalone run that ends with a zxid. The run's session takes two transactions. */
    private static String runStandaloneUpTo(ScriptedCluster cluster, long id, long zxid) {
        String path = cluster.runStandalone(id, (int) (zxid - cluster.loggedZxid(id)) - 2)
                .get(0);
        cluster.confirm("the logs end with the same zxid", cluster.loggedZxid(id) == zxid);
        return path;
    }

    private static ScriptedCluster withData(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        cluster.connect(3).create("/data");
        awaitSavedFloors(cluster, 1, 2, 3);
        return cluster;
    }

    private static void restore(ScriptedCluster cluster, List<Runnable> backups, int writes) {
        stop(cluster, 1, 2, 3);
        cluster.expectMajorityLoss();
        backups.forEach(Runnable::run);
        LongStream.of(1, 2).forEach(cluster::start);
        cluster.await("the restored members serve", () -> cluster.serves(1) && cluster.serves(2));
        ScriptedClient client = cluster.connect(1);
        client.create("/afterwards");
        for (int i = 0; i < writes; i++) {
            client.set("/afterwards", "x");
        }
    }

    private static void awaitSavedFloors(ScriptedCluster cluster, long... ids) {
        cluster.await(
                "the commit is recorded",
                () -> LongStream.of(ids)
                        .allMatch(id -> cluster.process(id).storage().savedFloor() == cluster.committedZxid()));
    }

    private static void stop(ScriptedCluster cluster, long... ids) {
        cluster.runFor(SETTLE_MILLIS);
        LongStream.of(ids).forEach(cluster::kill);
        cluster.runFor(SETTLE_MILLIS);
    }

    private static void requireData(ScriptedCluster cluster, String path, long... ids) {
        cluster.eventually(
                "I43",
                "the members serve " + path,
                () -> LongStream.of(ids).allMatch(id -> cluster.serves(id) && cluster.hasZnode(id, path)));
    }

    private static void requireConflict(ScriptedCluster cluster, long id, String path) {
        cluster.eventually(
                "I43",
                "server " + id + " records the conflict, and keeps " + path,
                () -> votingState(cluster, id) == VotingState.CONFLICTING && cluster.hasZnode(id, path));
    }

    private static VotingState votingState(ScriptedCluster cluster, long id) {
        return cluster.process(id).node().votingState();
    }
}
