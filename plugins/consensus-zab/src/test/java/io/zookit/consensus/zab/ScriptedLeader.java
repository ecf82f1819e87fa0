package io.zookit.consensus.zab;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.snapshotformat.SnapshotStream;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.wire.ElectionGreeting;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Simulates servers 2 and 3 of a {@link TestEnsemble} for server 1. Server 2 leads and sends what the test specifies,
 * and 3 follows it. Their votes have the old format without a configuration.
 */
final class ScriptedLeader implements AutoCloseable {
    private static final int LEADER = 2;
    private static final int DATA_BYTES_MAX = 1 << 20;
    private static final int LONGEST_WAIT_MILLIS = 60_000;
    private static final PersistedStat UNWRITTEN = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);

    private final List<Socket> elections = new ArrayList<>();
    private final Socket learner;
    private final PeerInputBuffer intake;
    private final PacketOutput out;

    /** Lets the running server 1 find its leader and connect to it. */
    ScriptedLeader(TestEnsemble ensemble, long epoch, long zxid) throws IOException {
        try (ServerSocket port = ensemble.listen(at(ensemble.port(LEADER, false)))) {
            port.setSoTimeout(LONGEST_WAIT_MILLIS);
            elections.add(vote(ensemble, LEADER, PeerState.LEADING, zxid, epoch));
            elections.add(vote(ensemble, 3, PeerState.FOLLOWING, zxid, epoch));
            learner = port.accept();
            learner.setSoTimeout(LONGEST_WAIT_MILLIS);
            intake = new PeerInputBuffer(learner.getInputStream());
            out = new PacketOutput(learner.getOutputStream());
        }
        await(QuorumMessage.FollowerInfo.class);
        send(new QuorumMessage.LeaderInfo(epoch + 1, LearnerInfo.PROTOCOL_VERSION));
        await(QuorumMessage.AckEpoch.class);
    }

    private static InetSocketAddress at(long port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), (int) port);
    }

    private static Socket vote(TestEnsemble ensemble, long id, PeerState state, long zxid, long epoch)
            throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), (int) ensemble.port(1, true));
        JuteWriter writer = new JuteWriter(256);
        new ElectionGreeting(ElectionGreeting.ONE_ADDRESS, id, List.of("127.0.0.1:" + ensemble.port(id, true)))
                .write(writer);
        int frame = writer.beginFrame();
        new ElectionNotification(state, LEADER, zxid, 1, epoch, 1, null).write(writer);
        writer.endFrame(frame);
        socket.getOutputStream().write(writer.toByteArray());
        return socket;
    }

    /** Reads packets until one of this type arrives. */
    void await(Class<? extends QuorumMessage> kind) throws IOException {
        QuorumMessage message = QuorumCodec.decode(intake.unread(), DATA_BYTES_MAX);
        while (!kind.isInstance(message)) {
            if (message == null) {
                intake.more();
            }
            message = QuorumCodec.decode(intake.unread(), DATA_BYTES_MAX);
        }
    }

    void send(QuorumMessage message) throws IOException {
        out.write(message);
        out.flush();
    }

    /** Sends the state of an ensemble to which no client has ever written. */
    void sendUnwrittenState(long zxid, String members) throws IOException {
        send(new QuorumMessage.Snap(zxid));
        try (Storage storage =
                new MemoryStorageProvider().create(new ServerSurroundings(Path.of("leader"), Map.of()))) {
            storage.open();
            try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
                writer.node("/", null, Acl.OPEN_UNSAFE, UNWRITTEN);
                writer.node("/zookeeper", null, Acl.OPEN_UNSAFE, UNWRITTEN);
                writer.node(ZnodePath.CONFIG, StandardCharsets.UTF_8.encode(members), Acl.READ_UNSAFE, UNWRITTEN);
                writer.end(null);
            }
            SnapshotStream.writeTransfer(sink -> storage.snapshots().read(zxid, sink), false, out);
        }
        out.flush();
    }

    @Override
    public void close() {
        elections.forEach(Sockets::close);
        Sockets.close(learner);
    }
}
