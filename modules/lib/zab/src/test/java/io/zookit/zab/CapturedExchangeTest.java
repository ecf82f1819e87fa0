package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.StoredState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Replays traffic captured from Apache ZooKeeper 3.9.5, with the core in place of one server. As a learner or as the
 * leader, it must send the same messages as that server.
 */
class CapturedExchangeTest {
    private static final byte[] SNAPSHOT_END = "\0\0\0\nBenWasHere".getBytes(StandardCharsets.ISO_8859_1);
    private static final long LEADER = 3;
    /** The link of the follower that completes the leader's quorum. */
    private static final long FIRST_FOLLOWER_LINK = 5;
    /** The link of the learner whose captured messages are replayed. */
    private static final long LEARNER_LINK = 77;

    // ---- as a learner

    @Test
    void aFollowerAppliesADiff() throws IOException {
        RecordingServer server = replayAsLearner("follower-diff-15txns", 2, firstEpochUpTo(13), false);
        assertEquals(Zxid.of(2, 15), server.node.committedZxid());
        assertEquals(15, server.appended.size());
    }

    @Test
    void aFollowerAppliesAnEmptyDiffThenBroadcastAndReconfigurations() throws IOException {
        RecordingServer server =
                replayAsLearner("follower-emptydiff-then-broadcast-and-reconfig", 2, StoredState.empty(), true);
        assertEquals(Zxid.of(1, 7), server.node.committedZxid());
        assertEquals(Zxid.of(1, 6), server.node.membership().version());
        assertEquals(List.of("0x100000000", "0x100000002", "0x100000004", "0x100000006"), server.membershipVersions);
    }

    @Test
    void followerTruncatesItsLog() throws IOException {
        History history = new History(0, Zxid.of(2, 16), List.of(Zxid.of(1, 13), Zxid.of(2, 16)));
        RecordingServer server = replayAsLearner("follower-trunc", 2, new StoredState(2, 1, history), false);
        assertEquals(Zxid.of(2, 15), server.node.lastZxid());
    }

    @Test
    void anEmptyFollowerInstallsASnapshot() throws IOException {
        RecordingServer server = replayAsLearner("follower-snap", 1, StoredState.empty(), false);
        assertEquals(Zxid.of(2, 15), server.node.committedZxid());
    }

    @Test
    void aFollowerForwardsRequestsAndGetsResponses() throws IOException {
        RecordingServer server =
                replayAsLearner("follower-requests-sync-sessionmoved-revalidate", 1, firstEpochUpTo(13), false);
        assertEquals(Zxid.of(2, 15), server.node.committedZxid());
        assertEquals(1, server.synced);
        assertEquals(List.of("1000011519d7777 false"), server.revalidated);
    }

    @Test
    void observerAppliesADiffAndReceivesCommits() throws IOException {
        RecordingServer server = replayAsLearner("observer-diff-inform-revalidate", 4, firstEpochUpTo(6), false);
        assertEquals(Zxid.of(2, 15), server.node.committedZxid());
        assertEquals(PeerState.OBSERVING, server.node.state());
        assertEquals(1, server.synced);
        assertEquals(List.of("1000011519d0001 true"), server.revalidated);
    }

    @Test
    void observerReceivesAReconfiguration() throws IOException {
        History history = History.startingAt(Zxid.of(1, 2));
        RecordingServer server =
                replayAsLearner("observer-inform-informandactivate", 4, new StoredState(1, 1, history), true);
        assertEquals(Zxid.of(1, 4), server.node.membership().version());
    }

    @Test
    void aFollowerLeavesALeaderOfALowerEpoch() throws IOException {
        RecordingServer server = new RecordingServer(false);
        server.start(2, membershipOf("follower-trunc.s2c.bin"), new StoredState(5, 1, History.EMPTY));
        server.followLeader();
        for (QuorumMessage message : messages(captured("follower-rejects-lower-epoch.s2c.bin"))) {
            server.deliver(message);
        }
        List<QuorumMessage> expected = messages(captured("follower-rejects-lower-epoch.c2s.bin"));
        assertEquals(asText(expected), asText(server.sent));
        assertEquals(handshake(expected), handshake(server.sent));
        assertEquals(PeerState.LOOKING, server.node.state());
    }

    /** Delivers the leader's messages ({@code .s2c.bin}), and compares the responses with the captured ones ({@code .c2s.bin}). */
    private static RecordingServer replayAsLearner(String name, long serverId, StoredState stored, boolean reconfig)
            throws IOException {
        RecordingServer server = new RecordingServer(reconfig);
        Membership membership = membershipOf(name + ".s2c.bin");
        Membership known = serverId == 4 ? membership : membership.withVersion(0);
        server.start(serverId, known, stored);
        server.followLeader();
        for (QuorumMessage message : messages(captured(name + ".s2c.bin"))) {
            server.deliver(message);
        }
        List<QuorumMessage> fromLearner = messages(captured(name + ".c2s.bin"));
        assertEquals(handshake(fromLearner), handshake(server.sent));
        assertEquals(acks(fromLearner), acks(server.sent));
        assertEquals(pongs(fromLearner), pongs(server.sent));
        return server;
    }

    /** Omits the configuration version, which the server has read from its files. */
    private static List<QuorumMessage> handshake(List<QuorumMessage> messages) {
        List<QuorumMessage> handshake = new ArrayList<>();
        for (QuorumMessage message : messages) {
            if (message instanceof QuorumMessage.FollowerInfo info) {
                handshake.add(new QuorumMessage.FollowerInfo(info.acceptedEpoch(), withoutExtensions(info.info())));
            } else if (message instanceof QuorumMessage.ObserverInfo info) {
                handshake.add(new QuorumMessage.ObserverInfo(info.acceptedEpoch(), withoutExtensions(info.info())));
            } else if (message instanceof QuorumMessage.AckEpoch) {
                handshake.add(message);
            }
        }
        return handshake;
    }

    private static LearnerInfo withoutExtensions(LearnerInfo info) {
        return new LearnerInfo(
                info.serverId(),
                info.protocolVersion() & ~(LearnerInfo.SESSION_FENCING | LearnerInfo.BLOCK_TRANSFER),
                0);
    }

    private static StoredState firstEpochUpTo(int counter) {
        return new StoredState(1, 1, new History(0, Zxid.of(1, counter), List.of(Zxid.of(1, counter))));
    }

    private static List<QuorumMessage> acks(List<QuorumMessage> messages) {
        return messages.stream().filter(QuorumMessage.Ack.class::isInstance).toList();
    }

    private static List<Long> pongs(List<QuorumMessage> messages) {
        return messages.stream()
                .filter(QuorumMessage.Pong.class::isInstance)
                .map(message -> ((QuorumMessage.Pong) message).zxid())
                .toList();
    }

    // ---- as the leader

    @Test
    void aLeaderSendsTheSameDiff() throws IOException {
        assertSameBytes("follower-diff-15txns", leaderWithFifteenCommits());
    }

    @Test
    void aLeaderSendsTheSameTrunc() throws IOException {
        assertSameBytes("follower-trunc", leaderWithFifteenCommits());
    }

    @Test
    void aLeaderSendsASnapshotToTheSameLearner() throws IOException {
        RecordingServer server = leaderWithFifteenCommits();
        List<QuorumMessage> fromLearner = messages(captured("follower-snap.c2s.bin"));
        server.node.linkDown(FIRST_FOLLOWER_LINK);
        server.node.learnerLinkUp(LEARNER_LINK);
        server.sentToLearner.clear();
        server.node.received(LEARNER_LINK, fromLearner.get(0));
        server.node.received(LEARNER_LINK, fromLearner.get(1));
        assertEquals(List.of(0L), server.snapshotsRequested);
        server.sentToLearner.add(new QuorumMessage.Snap(Zxid.of(2, 15)));
        server.node.snapshotSent(LEARNER_LINK, Zxid.of(2, 15));
        server.node.received(LEARNER_LINK, fromLearner.get(2));
        assertEquals(asText(withoutPings("follower-snap.s2c.bin")), asText(server.sentToLearner));
    }

    @Test
    void aLeaderSendsTheSameLogAndInformsToAnObserver() throws IOException {
        RecordingServer server = leaderOfSecondEpoch();
        List<QuorumMessage> fromLearner = messages(captured("observer-diff-inform-revalidate.c2s.bin"));
        server.node.learnerLinkUp(LEARNER_LINK);
        server.sentToLearner.clear();
        for (int i = 0; i < 4; i++) {
            server.node.received(LEARNER_LINK, fromLearner.get(i));
            server.runPendingEvents();
        }
        proposeCaptured(server, "observer-diff-inform-revalidate.s2c.bin");
        List<QuorumMessage> expected = messages(captured("observer-diff-inform-revalidate.s2c.bin")).stream()
                .filter(message -> !(message instanceof QuorumMessage.Ping
                        || message instanceof QuorumMessage.Sync
                        || message instanceof QuorumMessage.Revalidated))
                .toList();
        assertArrayEquals(bytes(expected), bytes(server.sentToLearner));
    }

    private static void assertSameBytes(String name, RecordingServer server) throws IOException {
        server.node.learnerLinkUp(LEARNER_LINK);
        server.sentToLearner.clear();
        for (QuorumMessage message : messages(captured(name + ".c2s.bin"))) {
            if (message instanceof QuorumMessage.Pong) {
                break;
            }
            server.node.received(LEARNER_LINK, message);
        }
        assertArrayEquals(bytes(withoutPings(name + ".s2c.bin")), bytes(server.sentToLearner));
    }

    private static List<QuorumMessage> withoutPings(String file) throws IOException {
        return messages(captured(file)).stream()
                .filter(message -> !(message instanceof QuorumMessage.Ping))
                .toList();
    }

    private static RecordingServer leaderWithFifteenCommits() throws IOException {
        RecordingServer server = leaderOfSecondEpoch();
        proposeCaptured(server, "follower-diff-15txns.s2c.bin");
        return server;
    }

    /** Returns server 3 at the start of the second epoch, with the captured leader's history of the first. */
    private static RecordingServer leaderOfSecondEpoch() throws IOException {
        RecordingServer server = new RecordingServer(false);
        server.start(LEADER, membershipOf("follower-diff-15txns.s2c.bin"), firstEpochUpTo(13));
        for (QuorumMessage message : messages(captured("observer-diff-inform-revalidate.s2c.bin"))) {
            if (message instanceof QuorumMessage.Proposal proposal) {
                server.onDisk.put(proposal.zxid(), proposal.txn());
            }
        }
        server.node.electionLinkUp(1);
        server.vote(1, PeerState.LOOKING, Zxid.of(1, 13), 1, 1);
        server.node.learnerLinkUp(FIRST_FOLLOWER_LINK);
        server.node.received(FIRST_FOLLOWER_LINK, new QuorumMessage.FollowerInfo(1, new LearnerInfo(1, 0x10000, 0)));
        server.runPendingEvents();
        server.node.received(FIRST_FOLLOWER_LINK, new QuorumMessage.AckEpoch(Zxid.of(1, 13), 1));
        server.runPendingEvents();
        server.node.received(FIRST_FOLLOWER_LINK, new QuorumMessage.Ack(Zxid.of(2, 0)));
        assertEquals(Phase.BROADCAST, server.node.phase());
        return server;
    }

    /** Has the leader propose, and its first follower acknowledge, the captured transactions of epoch two. */
    private static void proposeCaptured(RecordingServer server, String file) throws IOException {
        for (QuorumMessage message : messages(captured(file))) {
            if (message instanceof QuorumMessage.Inform inform) {
                propose(server, inform.zxid(), inform.txn());
            } else if (message instanceof QuorumMessage.Proposal proposal && Zxid.epoch(proposal.zxid()) == 2) {
                propose(server, proposal.zxid(), proposal.txn());
            }
        }
    }

    private static void propose(RecordingServer server, long zxid, byte[] txn) {
        assertTrue(server.node.propose(zxid, txn));
        server.runPendingEvents();
        server.node.received(FIRST_FOLLOWER_LINK, new QuorumMessage.Ack(zxid));
    }

    // ---- captured bytes

    private static Membership membershipOf(String file) throws IOException {
        for (QuorumMessage message : messages(captured(file))) {
            if (message instanceof QuorumMessage.NewLeader newLeader) {
                String text = new String(newLeader.config(), StandardCharsets.UTF_8);
                assertEquals(text, Membership.parse(text).text());
                return Membership.parse(text);
            }
        }
        throw new AssertionError(file + " has no NEWLEADER");
    }

    private static List<String> asText(List<QuorumMessage> messages) {
        return messages.stream().map(TranscriptText::text).toList();
    }

    private static byte[] bytes(List<QuorumMessage> messages) {
        JuteWriter writer = new JuteWriter(1024);
        messages.forEach(message -> QuorumCodec.write(writer, message));
        return writer.toByteArray();
    }

    private static List<QuorumMessage> messages(byte[] captured) {
        ByteBuffer bytes = ByteBuffer.wrap(captured);
        List<QuorumMessage> messages = new ArrayList<>();
        while (bytes.hasRemaining()) {
            QuorumMessage message = QuorumCodec.decode(bytes, 1 << 20);
            messages.add(message);
            if (message instanceof QuorumMessage.Snap) {
                int end = bytes.position();
                while (!Arrays.equals(captured, end, end + SNAPSHOT_END.length, SNAPSHOT_END, 0, SNAPSHOT_END.length)) {
                    end++;
                }
                bytes.position(end + SNAPSHOT_END.length);
            }
        }
        return messages;
    }

    private static byte[] captured(String file) throws IOException {
        try (InputStream in = CapturedExchangeTest.class.getResourceAsStream("/vectors/quorum/" + file)) {
            return in.readAllBytes();
        }
    }

    /** A node whose storage completes at once, and which records its messages. */
    private static final class RecordingServer extends NoOpEffects {
        final List<QuorumMessage> sent = new ArrayList<>();
        final List<QuorumMessage> sentToLearner = new ArrayList<>();
        final List<Long> appended = new ArrayList<>();
        final List<Long> snapshotsRequested = new ArrayList<>();
        final List<String> membershipVersions = new ArrayList<>();
        final List<String> revalidated = new ArrayList<>();
        final Map<Long, byte[]> onDisk = new TreeMap<>();
        private final List<Runnable> events = new ArrayList<>();
        private final boolean reconfig;
        int synced;
        ZabNode node;
        private Membership membership;
        private long link;

        RecordingServer(boolean reconfig) {
            this.reconfig = reconfig;
        }

        void start(long serverId, Membership known, StoredState stored) {
            membership = known;
            ZabSettings settings = ZabSettings.of(serverId, 2000, 10, 5).withReconfig(reconfig);
            node = new ZabNode(settings, known, stored, 1, this, this);
            node.start(0);
        }

        void followLeader() {
            for (long id : new long[] {1, 2, LEADER}) {
                vote(id, id == LEADER ? PeerState.LEADING : PeerState.FOLLOWING, 0, 7, 1);
            }
            runPendingEvents();
            node.leaderLinkUp(link);
        }

        void vote(long from, PeerState state, long zxid, long round, long epoch) {
            byte[] config = membership.text().getBytes(StandardCharsets.UTF_8);
            node.voteReceived(from, new ElectionNotification(state, LEADER, zxid, round, epoch, config));
        }

        void deliver(QuorumMessage message) {
            node.received(link, message);
            runPendingEvents();
        }

        void runPendingEvents() {
            while (!events.isEmpty()) {
                events.remove(0).run();
            }
        }

        @Override
        public void connectLeader(long newLink, long serverId) {
            assertEquals(LEADER, serverId);
            link = newLink;
        }

        @Override
        public void send(long to, QuorumMessage message) {
            sent.add(message);
            if (to == LEARNER_LINK) {
                sentToLearner.add(message);
            }
        }

        @Override
        public void sendLog(long to, long afterZxid, long throughZxid) {
            onDisk.forEach((zxid, txn) -> {
                if (zxid > afterZxid && zxid <= throughZxid) {
                    send(to, new QuorumMessage.Proposal(zxid, txn));
                    send(to, new QuorumMessage.Commit(zxid));
                }
            });
            events.add(() -> node.logSent(to));
        }

        @Override
        public void sendSnapshot(long to, long atLeastZxid, boolean blocks) {
            snapshotsRequested.add(atLeastZxid);
        }

        @Override
        public void append(long zxid, byte[] record) {
            appended.add(zxid);
            events.add(() -> node.appended(zxid));
        }

        @Override
        public void saveEpochs(long acceptedEpoch, long currentEpoch) {
            events.add(() -> node.epochsSaved(acceptedEpoch, currentEpoch));
        }

        @Override
        public void truncate(long zxid) {
            events.add(() -> node.truncated(zxid));
        }

        @Override
        public void reload() {
            events.add(() -> node.stateReloaded());
        }

        @Override
        public void installSnapshot(long from, long zxid) {
            events.add(() -> node.snapshotInstalled(zxid, true));
        }

        @Override
        public void deliver(long link, QuorumMessage message) {
            if (message instanceof QuorumMessage.Sync) {
                synced++;
            } else if (message instanceof QuorumMessage.Revalidated response) {
                revalidated.add(Long.toHexString(response.sessionId()) + " " + response.valid());
            }
        }

        @Override
        public void membershipChanged(Membership changed) {
            membershipVersions.add(Zxid.text(changed.version()));
        }
    }
}
