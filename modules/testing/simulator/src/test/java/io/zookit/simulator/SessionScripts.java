package io.zookit.simulator;

import static io.zookit.simulator.ScriptedCluster.SETTLE_MILLIS;

import io.zookit.model.ErrorCode;
import io.zookit.model.Zxid;
import io.zookit.simulator.ScriptedClient.Call;
import io.zookit.simulator.ScriptedCluster.Builder;
import io.zookit.wire.QuorumMessage;
import java.util.List;
import java.util.stream.LongStream;

/** Scenarios about session leases, and the order of requests across connections. The highest id is the first leader. */
final class SessionScripts {

    /** Short enough that a session expires before an isolated member reaches {@code syncLimit}. */
    private static final int SHORT_SESSION_MILLIS = 200;

    private SessionScripts() {}

    /** A partitioned follower stops responding before the leader expires the session of its client. */
    static void isolatedFollowerStopsResponding(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient client = cluster.connect(1, SHORT_SESSION_MILLIS);
        client.create("/lock");

        cluster.isolate(1);
        cluster.await("the leader expires the session", () -> !cluster.hasSession(3, client));
        Call read = client.startRead("/lock");
        cluster.runFor(SETTLE_MILLIS);

        cluster.confirm("the follower has not noticed", cluster.serves(1) && cluster.hasSession(1, client));
        cluster.require("I29", "the expired session gets no response", !read.isDone());
        cluster.recover();
    }

    /** The old member delivers an event while a move waits for the disks. The new member does not replay that change. */
    static void eventArrivesDuringAMove(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient writer = cluster.connect(3);
        ScriptedClient client = cluster.connectThroughGateway(1);
        client.create("/a");
        client.watch("/a");

        cluster.block(3, 1);
        writer.set("/a", "first");
        cluster.stallDisk(2);
        cluster.stallDisk(3);
        client.startMove(2);
        cluster.runFor(SETTLE_MILLIS);
        cluster.confirm("the move starts before the event", client.watchEvents() == 0);
        cluster.unblock(3, 1);
        cluster.await("the event arrives", () -> client.watchEvents() == 1);
        client.watch("/a");
        cluster.confirm("the old member has set the next watch", !client.hasMoved());

        cluster.recover();
        cluster.await("the session moves", client::hasMoved);
        client.syncAndRead("/a");
        cluster.require("I18", "the change is reported once", client.watchEvents() == 1);
        client.set("/a", "second");
        cluster.require("I18", "the next change is reported", client.watchEvents() == 2);
    }

    /** A client resumes its session with a longer timeout, which the next leader must honor. */
    static void longerTimeoutSurvivesAnElection(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient client = cluster.connect(1, SHORT_SESSION_MILLIS);
        client.reconnect(3, 50 * SHORT_SESSION_MILLIS);
        client.create("/lock");
        cluster.await(
                "the followers have the session", () -> cluster.hasZnode(1, "/lock") && cluster.hasZnode(2, "/lock"));

        cluster.kill(3);
        cluster.await("the new leader expires the session", () -> !cluster.hasSession(1, client));
        cluster.recover();
    }

    /** A leader that was replaced without noticing renews no lease, because its successor expires the session. */
    static void replacedLeaderRenewsNoLease(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient client = cluster.connect(3, SHORT_SESSION_MILLIS);
        client.create("/lock");
        cluster.await(
                "the followers have the session", () -> cluster.hasZnode(1, "/lock") && cluster.hasZnode(2, "/lock"));

        cluster.replaceLeaderUnnoticed();
        cluster.await("the new leader expires the session", () -> !cluster.hasSession(1, client));
        Call read = client.startRead("/lock");
        cluster.runFor(SETTLE_MILLIS);

        cluster.confirm("the old leader has not noticed", cluster.leads(3) && cluster.hasSession(3, client));
        cluster.require("I29", "the expired session gets no response", !read.isDone());
        cluster.recover();
    }

    /** A leader that was replaced without noticing completes no sync, although the lease of its client is valid. */
    static void replacedLeaderCompletesNoSync(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient reader = cluster.connect(3);

        cluster.replaceLeaderUnnoticed();
        cluster.connect(1).create("/new");
        ErrorCode staleRead = reader.startRead("/new").await().error();
        cluster.confirm("the old leader still serves stale reads", staleRead == ErrorCode.NO_NODE);
        Call sync = reader.send(new ClientOperation.Sync());
        cluster.runFor(SETTLE_MILLIS);

        cluster.confirm("the old leader has not noticed", cluster.leads(3));
        cluster.require("I20", "the sync does not complete", !sync.isDone());
        cluster.recover();
    }

    /** A replaced leader of five voters renews no lease for the one follower that it still has. */
    static void minorityRenewsNoLease(Builder ensemble) {
        ScriptedCluster cluster = ensemble.voters(5).start();
        ScriptedClient client = cluster.connect(1, SHORT_SESSION_MILLIS);
        client.create("/lock");
        cluster.await(
                "the majority has the session",
                () -> LongStream.of(2, 3, 4).allMatch(id -> cluster.hasZnode(id, "/lock")));

        replaceLeaderOfFiveUnnoticed(cluster, 5);
        cluster.await("the new leader expires the session", () -> !cluster.hasSession(2, client));
        Call read = client.startRead("/lock");
        cluster.runFor(SETTLE_MILLIS);

        cluster.confirm("the minority has not noticed", cluster.leads(5) && cluster.hasSession(1, client));
        cluster.require("I29", "the expired session gets no response", !read.isDone());
        cluster.recover();
    }

    /** A replaced leader of five voters completes no sync for the one follower that it still has. */
    static void minorityCompletesNoSync(Builder ensemble) {
        ScriptedCluster cluster = ensemble.voters(5).start();
        ScriptedClient reader = cluster.connect(1);

        replaceLeaderOfFiveUnnoticed(cluster, 5);
        cluster.connect(2).create("/new");
        ErrorCode staleRead = reader.startRead("/new").await().error();
        cluster.confirm("the follower still serves stale reads", staleRead == ErrorCode.NO_NODE);
        Call sync = reader.send(new ClientOperation.Sync());
        cluster.runFor(SETTLE_MILLIS);

        cluster.confirm("the minority has not noticed", cluster.leads(5) && cluster.serves(1));
        cluster.require("I20", "the sync does not complete", !sync.isDone());
        cluster.recover();
    }

    /** A leader is replaced before its first proposal. Logging that proposal completes no sync. */
    static void minorityOfAnEmptyEpochCompletesNoSync(Builder ensemble) {
        ScriptedCluster cluster = ensemble.voters(5).start();
        ScriptedClient reader = cluster.connect(1);
        ScriptedClient writer = cluster.connect(1);
        cluster.recover();
        cluster.kill(5);
        cluster.await("the others elect a leader", () -> LongStream.of(2, 3, 4).anyMatch(cluster::leads));
        cluster.recover();
        long leader = LongStream.of(2, 3, 4).filter(cluster::leads).findAny().orElseThrow();
        long emptyZxid = cluster.loggedZxid(leader);
        cluster.confirm("the epoch has no transaction", Zxid.epoch(emptyZxid) < cluster.epoch(leader));

        replaceLeaderOfFiveUnnoticed(cluster, leader);
        cluster.connect(5).create("/new");
        Call sync = reader.send(new ClientOperation.Sync());
        cluster.runFor(SETTLE_MILLIS);
        writer.startCreate("/lost");
        cluster.runFor(SETTLE_MILLIS);

        cluster.confirm("the old leader has logged the write", cluster.loggedZxid(leader) > emptyZxid);
        cluster.confirm("the minority has not noticed", cluster.leads(leader) && cluster.serves(1));
        cluster.require("I20", "the sync does not complete", !sync.isDone());
        cluster.recover();
    }

    /** Lets three of five servers elect a leader, while server 1 keeps following the old one. */
    private static void replaceLeaderOfFiveUnnoticed(ScriptedCluster cluster, long leader) {
        List<Long> majority =
                LongStream.rangeClosed(2, 5).filter(id -> id != leader).boxed().toList();
        for (long id : majority) {
            for (long other : List.of(1L, leader)) {
                cluster.block(id, other);
                cluster.block(other, id);
            }
        }
        majority.forEach(cluster::restart);
        cluster.await("the majority elects a leader", () -> majority.stream().allMatch(cluster::serves));
    }

    /** A write that has not reached the leader when that leader dies completes under the next one. */
    static void strandedWriteSurvivesAnElection(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient client = cluster.connect(1);
        client.create("/value");
        Call write = strandWrite(cluster, client);

        cluster.kill(3);

        cluster.eventually("L5", "the write completes on its connection", write::hasSucceeded);
        cluster.recover();
    }

    /** An election releases the memory of requests that are not retried, because their connections have closed. */
    static void electionEndsTheRequestsOfClosedConnections(Builder ensemble) {
        ScriptedCluster cluster = ensemble.heartbeats().start();
        ScriptedClient writer = cluster.connect(1);
        ScriptedClient reader = cluster.connect(1);
        cluster.block(1, 3);
        writer.startCreate("/stranded");
        reader.send(new ClientOperation.Sync());
        cluster.runFor(SETTLE_MILLIS);
        writer.disconnect();
        reader.disconnect();
        cluster.runFor(SETTLE_MILLIS);
        cluster.confirm("the requests are still charged", !isIdle(cluster, 1));

        cluster.kill(3);
        cluster.await("another server leads", () -> cluster.leads(1) || cluster.leads(2));

        cluster.eventually("L22", "server 1 releases the requests", () -> isIdle(cluster, 1));
        cluster.recover();
    }

    private static boolean isIdle(ScriptedCluster cluster, long id) {
        return cluster.process(id).replica().transientCharges().values().stream()
                .allMatch(bytes -> bytes == 0);
    }

    /** A write that reaches the leader after its session has moved does not overwrite the session's later write. */
    static void strandedWriteArrivesAfterAMove(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient client = cluster.connect(1);
        client.create("/value");
        strandWrite(cluster, client);
        client.connectTo(2).set("/value", "later");

        long forwarded = cluster.received(3, QuorumMessage.Request.class);
        cluster.unblock(1, 3);
        cluster.await("the write arrives", () -> cluster.received(3, QuorumMessage.Request.class) > forwarded);
        cluster.runFor(SETTLE_MILLIS);

        cluster.require(
                "I28", "the later write stays", client.syncAndRead("/value").equals("later"));
        cluster.recover();
    }

    /** After an election, a member does not retry the write of a session that has moved away from it. */
    static void strandedWriteIsNotRetriedAfterAMove(Builder ensemble) {
        ScriptedCluster cluster = ensemble.start();
        ScriptedClient client = cluster.connect(1);
        client.create("/value");
        strandWrite(cluster, client);
        client.connectTo(3).set("/value", "later");
        cluster.await("server 1 applies the move", () -> cluster.appliedZxid(1) == cluster.committedZxid());

        long epoch = cluster.epoch(1);
        cluster.kill(3);
        cluster.await("server 1 serves in a new epoch", () -> cluster.epoch(1) > epoch && cluster.serves(1));
        cluster.runFor(SETTLE_MILLIS);

        cluster.require(
                "I28",
                "the later write stays",
                cluster.connect(1).syncAndRead("/value").equals("later"));
        cluster.recover();
    }

    /** Sends a write that server 1 forwards, and that the network holds. */
    private static Call strandWrite(ScriptedCluster cluster, ScriptedClient client) {
        cluster.block(1, 3);
        Call write = client.startSet("/value", "stranded");
        cluster.runFor(SETTLE_MILLIS);
        cluster.confirm("the write is pending", !write.isDone());
        return write;
    }
}
