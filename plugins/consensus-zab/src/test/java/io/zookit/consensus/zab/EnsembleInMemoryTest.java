package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.wire.JuteWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Complete servers with real sockets and in-memory storage. */
@Timeout(180)
@Tag("slow")
class EnsembleInMemoryTest {
    @TempDir
    private Path directory;

    /** Returns the servers' storage provider. */
    StorageProvider storages() {
        return new MemoryStorageProvider();
    }

    private TestEnsemble ensemble(String... roles) {
        return new TestEnsemble(storages(), directory, roles);
    }

    private TestEnsemble startThreeVoters() {
        return ensemble("participant", "participant", "participant").startAll();
    }

    private static void assertSameState(TestEnsemble ensemble) {
        Set<Long> digests = new HashSet<>();
        ensemble.all().forEach(server -> digests.add(server.digest()));
        assertEquals(1, digests.size(), "the trees differ");
        ensemble.all().forEach(server -> assertNull(server.stopReason()));
    }

    @Test
    void threeServersElectALeaderAndAgree() {
        try (TestEnsemble ensemble = startThreeVoters()) {
            for (int i = 0; i < 20; i++) {
                ensemble.createEverywhere("/n" + i);
            }
            assertSameState(ensemble);
            assertEquals(
                    "leader", ensemble.server(ensemble.leader()).consensus().mode());
            assertEquals(
                    "follower",
                    ensemble.server(ensemble.followers().get(0)).consensus().mode());
        }
    }

    /** Connecting takes one thread, or two for a leader. Each link has a writer and a reader thread. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "leader-dial",
                "quorum-write",
                "quorum-read",
                "election-dial-2",
                "election-write-3",
                "election-read-1"
            })
    void aFailedThreadStartClosesOnlyOneLink(String role) {
        try (TestEnsemble ensemble = ensemble("participant", "participant", "participant")
                .missing(role)
                .startAll()) {
            ensemble.createEverywhere("/here");
            assertSameState(ensemble);
        }
    }

    /** The servers are notified neither of the partition nor of its end. */
    @Test
    void serversReconnectAfterASilentPartition() {
        SilentNetwork network = new SilentNetwork();
        try (TestEnsemble ensemble = ensemble("participant", "participant", "participant")
                .over(network)
                .startAll()) {
            ensemble.createEverywhere("/before");
            network.cut();
            Waiting.until(
                    () -> ensemble.all().stream().allMatch(server -> server.role() == Role.LOOKING),
                    () -> "all servers are looking: " + ensemble.describe());
            network.mend();
            ensemble.createEverywhere("/after");
            assertSameState(ensemble);
        }
    }

    @Test
    void aFailedLeaderLosesNothingAndRejoinsWithADiff() {
        try (TestEnsemble ensemble = startThreeVoters()) {
            ensemble.createEverywhere("/before");
            long first = ensemble.leader();
            ensemble.stop(first);
            ensemble.createEverywhere("/without");
            assertNotEquals(first, ensemble.leader());
            assertTrue(ensemble.all().stream().allMatch(server -> server.has("/before")));

            TinyServer restarted = ensemble.start(first);
            ensemble.awaitEverywhere("/without");
            assertEquals(0, restarted.reloads(), "a DIFF needs no reload of the state");
            ensemble.createEverywhere("/after");
            assertSameState(ensemble);
        }
    }

    @Test
    void transactionLoggedOnlyByTheLeaderIsTruncated() {
        try (TestEnsemble ensemble = startThreeVoters()) {
            ensemble.createEverywhere("/agreed");
            long leader = ensemble.leader();
            long next = ensemble.server(leader).appliedZxid() + 1;
            List<Long> others = ensemble.followers();
            for (long id : List.of(1L, 2L, 3L)) {
                ensemble.stop(id);
            }
            ensemble.change(leader, storage -> {
                Txn uncommitted = new Txn.Create(OpCode.CREATE, "/ghost", null, Acl.OPEN_UNSAFE, false, 0, -1);
                storage.log().append(next, TinyServer.record(new TxnHeader(0, 0, next, 1), uncommitted));
                storage.log().sync();
            });

            others.forEach(ensemble::start);
            ensemble.createEverywhere("/decided");
            TinyServer restarted = ensemble.start(leader);
            ensemble.awaitEverywhere("/decided");
            assertFalse(restarted.has("/ghost"));
            assertEquals(1, restarted.reloads());
            ensemble.createEverywhere("/after");
            assertSameState(ensemble);
        }
    }

    @Test
    void memberBehindTheLogStartGetsASnapshot() {
        try (TestEnsemble ensemble = startThreeVoters()) {
            ensemble.createEverywhere("/early");
            long stale = ensemble.followers().get(0);
            ensemble.stop(stale);
            ensemble.createEverywhere("/missed1");
            ensemble.createEverywhere("/missed2");
            List<Long> others = List.of(ensemble.leader(), ensemble.followers().get(0));
            for (long id : others) {
                ensemble.server(id).snapshot();
                ensemble.stop(id);
                ensemble.change(id, storage -> storage.log().truncateAfter(0));
            }
            // The restart discards their in-memory transactions.
            others.forEach(ensemble::start);
            ensemble.createEverywhere("/later");

            TinyServer restarted = ensemble.start(stale);
            ensemble.awaitEverywhere("/later");
            assertEquals(1, restarted.reloads());
            assertTrue(restarted.has("/missed1"));
            ensemble.createEverywhere("/after");
            assertSameState(ensemble);

            // The installed snapshot is durable, and is loaded at the next startup.
            ensemble.stop(stale);
            assertTrue(ensemble.start(stale).has("/missed2"));
            ensemble.createEverywhere("/end");
            assertSameState(ensemble);
        }
    }

    @Test
    void emptyServerSyncsFullyWithoutAnExistingSnapshot() {
        try (TestEnsemble ensemble = ensemble("participant", "participant", "participant")) {
            ensemble.start(1);
            ensemble.start(2);
            ensemble.createEverywhere("/a");
            ensemble.createEverywhere("/b");
            ensemble.start(3);
            ensemble.awaitEverywhere("/b");
            ensemble.createEverywhere("/c");
            assertSameState(ensemble);
        }
    }

    @Test
    void aPartlySynchronizedMemberVotesAgainAfterAFullSync() {
        try (TestEnsemble ensemble = startThreeVoters()) {
            ensemble.createEverywhere("/a");
            ensemble.stop(3);
            ensemble.createEverywhere("/b");
            ensemble.stop(1);
            ensemble.stop(2);
            setUnsyncedMarker(ensemble, 3, "yes");
            ensemble.start(3);
            ensemble.start(1);
            // If the vote of server 3 counted, these two would form a quorum.
            ensemble.start(2);
            ensemble.awaitEverywhere("/b");
            assertNotEquals(3, ensemble.leader());
            ensemble.stop(2);
            ensemble.createEverywhere("/c");
            ensemble.stop(3);
            assertUnsyncedMarkerIsCleared(ensemble, 3);
        }
    }

    /** The member was empty before its partial sync. The quorum needs its vote, but it is never a candidate. */
    @Test
    void aMemberWithAPartOfTheDataVotesAtOnceForOneThatHasAll() {
        try (TestEnsemble ensemble = startThreeVoters()) {
            ensemble.createEverywhere("/a");
            ensemble.stop(3);
            ensemble.createEverywhere("/b");
            ensemble.stop(1);
            ensemble.stop(2);
            setUnsyncedMarker(ensemble, 3, "part");
            ensemble.start(3);
            ensemble.start(1);
            ensemble.awaitEverywhere("/b");
            assertEquals(1, ensemble.leader());
            ensemble.stop(3);
            assertUnsyncedMarkerIsCleared(ensemble, 3);
        }
    }

    @Test
    void observerReceivesCommitsAndForwardsRequests() {
        try (TestEnsemble ensemble = ensemble("participant", "participant", "observer")) {
            ensemble.start(1);
            ensemble.start(2);
            TinyServer observer = ensemble.start(3);
            ensemble.createEverywhere("/a");
            Waiting.until(() -> observer.role() == Role.OBSERVING, () -> "it observes");
            assertEquals("observer", observer.consensus().mode());

            observer.consensus()
                    .handle(new ConsensusEvent.Forward(new ForwardedRequest(
                            7, 1, OpCode.CREATE.code(), createBody("/b"), List.of(new Id("ip", "::1")))));
            ensemble.awaitEverywhere("/b");
            observer.consensus()
                    .handle(new ConsensusEvent.Forward(
                            new ForwardedRequest(7, 2, OpCode.SYNC.code(), new byte[0], null)));
            Waiting.until(() -> observer.syncedCount() == 1, () -> "the sync is answered");
            observer.consensus().handle(new ConsensusEvent.Touch(7, 4000));
            TinyServer leader = ensemble.server(ensemble.leader());
            Waiting.until(
                    () -> leader.touchedSessions().contains(new TouchedSession(7, 4000)),
                    () -> "the leader receives the session activity");
            observer.consensus()
                    .handle(new ConsensusEvent.SendRequest(
                            LeaseMessages.request(List.of(new TouchedSession(7, 4000), new TouchedSession(-8, 1)))));
            Waiting.until(
                    () -> observer.refusedLeases.equals(List.of(-8L)), () -> "the leader responds over the channel");
            leader.consensus().handle(new ConsensusEvent.Sync(EnsembleConsensus.LOCAL));
            Waiting.until(() -> leader.syncedCount() == 1, () -> "the leader's own sync is answered");
            assertSameState(ensemble);
        }
    }

    /** Writes the stored value that marks an interrupted synchronization with the leader. The server must be stopped. */
    private static void setUnsyncedMarker(TestEnsemble ensemble, long id, String value) {
        ensemble.change(id, storage -> storage.values().put("unsynced", value.getBytes(StandardCharsets.US_ASCII)));
    }

    private static void assertUnsyncedMarkerIsCleared(TestEnsemble ensemble, long id) {
        ensemble.change(
                id,
                storage -> assertEquals("no", new String(storage.values().get("unsynced"), StandardCharsets.US_ASCII)));
    }

    static byte[] createBody(String path) {
        JuteWriter body = new JuteWriter(64);
        body.writeString(path);
        body.writeBuffer(new byte[0]);
        body.writeAcls(Acl.OPEN_UNSAFE);
        body.writeInt(0);
        return body.toByteArray();
    }

    @Test
    void garbageOnPeerPortsDoesNotDisruptTheEnsemble() throws IOException {
        try (TestEnsemble ensemble = startThreeVoters()) {
            ensemble.createEverywhere("/a");
            long leader = ensemble.leader();
            for (boolean election : new boolean[] {true, false}) {
                for (byte[] garbage : List.of(
                        "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                        new byte[] {-1, -1, -1, -1, -1, -1, -1, -1, -1},
                        new byte[] {0, 0, 0, 0, 0, 0, 0, 99, 127, 127, 127, 127, 1},
                        new byte[0])) {
                    try (Socket socket =
                            new Socket(InetAddress.getLoopbackAddress(), (int) ensemble.port(leader, election))) {
                        OutputStream out = socket.getOutputStream();
                        out.write(garbage);
                    }
                }
            }
            ensemble.createEverywhere("/b");
            assertEquals(leader, ensemble.leader());
            assertSameState(ensemble);
        }
    }

    @Test
    void noThreadOutlivesAServer() {
        List<TinyServer> servers;
        try (TestEnsemble ensemble = startThreeVoters()) {
            ensemble.createEverywhere("/a");
            servers = List.copyOf(ensemble.all());
        }
        for (TinyServer server : servers) {
            for (Thread thread : server.surroundings().started()) {
                assertFalse(thread.isAlive(), thread::getName);
            }
        }
    }
}
