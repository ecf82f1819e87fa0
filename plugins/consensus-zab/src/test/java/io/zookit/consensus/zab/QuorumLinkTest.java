package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Id;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Random;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class QuorumLinkTest {
    private static final int TXN_BYTES = 100 << 10;
    private static final int PACKETS = 400;

    /** 8 MB in kilobytes, with one extra kilobyte charged for each packet. */
    private static final int QUEUED_PACKETS_MAX = (8 << 10) / 101;

    private final PeerThreads threads = new PeerThreads(role -> work -> new Thread(work, role));

    /**
     * The leader sends at full speed while the learner replaces its log. The learner's queue is bounded, and the rest
     * stays at the leader.
     */
    @Test
    void unprocessedPacketsApplyBackpressure() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket leader = new Socket(port.getInetAddress(), port.getLocalPort())) {
            QuorumLink link = new QuorumLink(1, PeerStream.plain(port.accept()), 0, 0, 8 << 20);
            AtomicInteger queued = new AtomicInteger();
            LinkedBlockingQueue<PacketBatch> arrived = new LinkedBlockingQueue<>();
            threads.start("leader", () -> send(leader));
            threads.start(
                    "reader",
                    () -> link.read(
                            packets -> {
                                queued.addAndGet(packets.messages().size());
                                arrived.add(packets);
                            },
                            () -> {},
                            () -> {}));

            int mostQueued = 0;
            for (int received = 0; received < PACKETS; ) {
                for (int i = 0; i < QUEUED_PACKETS_MAX && received < PACKETS; i++) {
                    PacketBatch packets = arrived.take();
                    link.handled(packets, /* kept= */ true);
                    received += packets.messages().size();
                }
                mostQueued = Math.max(mostQueued, queued.getAndSet(0));
                link.keptAreHandled();
            }
            assertTrue(mostQueued <= QUEUED_PACKETS_MAX, "kept " + mostQueued + " packets of " + TXN_BYTES + " bytes");
            link.close();
            threads.join();
            assertEquals(0, arrived.size());
        }
    }

    private static void send(Socket leader) {
        try {
            PacketOutput out = new PacketOutput(leader.getOutputStream());
            for (int i = 1; i <= PACKETS; i++) {
                out.write(new QuorumMessage.Proposal(i, new byte[TXN_BYTES]));
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void aFinishedLinkSendsItsQueueOnlyUpToTheLimit(int excessBytes, boolean discarded) throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket learner = new Socket(port.getInetAddress(), port.getLocalPort())) {
            QuorumLink link = new QuorumLink(1, PeerStream.plain(port.accept()), 0, 0, 8 << 20);
            link.send(new QuorumMessage.Proposal(1, new byte[TXN_BYTES + excessBytes]));

            link.finish(TXN_BYTES);

            assertEquals(discarded, link.isClosed());
            threads.start("writer", link::write);
            assertEquals(discarded, learner.getInputStream().readAllBytes().length < TXN_BYTES);
            link.close();
            threads.join();
        }
    }

    @Test
    void packetsBeforeAMalformedOneAreDelivered() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket leader = new Socket(port.getInetAddress(), port.getLocalPort())) {
            QuorumLink link = new QuorumLink(1, PeerStream.plain(port.accept()), 0, 0, 8 << 20);
            LinkedBlockingQueue<PacketBatch> arrived = new LinkedBlockingQueue<>();
            JuteWriter bytes = new JuteWriter(100);
            QuorumCodec.write(bytes, new QuorumMessage.Commit(1));
            QuorumCodec.write(bytes, new QuorumMessage.Ping(2));
            bytes.writeInt(3);
            bytes.writeLong(3);
            bytes.writeInt(-2);
            leader.getOutputStream().write(bytes.toByteArray());
            link.read(arrived::add, () -> {}, () -> {});
            assertEquals(
                    List.of(new QuorumMessage.Commit(1), new QuorumMessage.Ping(2)),
                    arrived.stream()
                            .flatMap(packets -> packets.messages().stream())
                            .toList());
            assertTrue(link.isClosed());
        }
    }

    @Test
    void aReaderThatIsHeldBackEndsWithTheLink() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket leader = new Socket(port.getInetAddress(), port.getLocalPort())) {
            QuorumLink link = new QuorumLink(1, PeerStream.plain(port.accept()), 0, 0, 8 << 20);
            LinkedBlockingQueue<PacketBatch> arrived = new LinkedBlockingQueue<>();
            threads.start("reader", () -> link.read(arrived::add, () -> {}, () -> {}));
            PacketOutput out = new PacketOutput(leader.getOutputStream());
            for (int i = 1; i <= QUEUED_PACKETS_MAX + 1; i++) {
                out.write(new QuorumMessage.Proposal(i, new byte[TXN_BYTES]));
            }
            out.flush();
            for (int i = 0; i < QUEUED_PACKETS_MAX; i++) {
                arrived.take();
            }
            link.close();
            threads.join();
            assertTrue(link.isClosed());
        }
    }

    @Test
    void packetsAboveTheInputLimitArriveWholeAndReportTheirProgress() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket leader = new Socket(port.getInetAddress(), port.getLocalPort())) {
            PeerStream stream = PeerStream.plain(port.accept());
            QuorumLink link = new QuorumLink(1, stream, 0, 0, 64 << 10);
            LinkedBlockingQueue<QuorumMessage> arrived = new LinkedBlockingQueue<>();
            AtomicInteger progressReports = new AtomicInteger();
            threads.start(
                    "reader",
                    () -> link.read(
                            packets -> {
                                link.handled(packets, false);
                                arrived.addAll(packets.messages());
                            },
                            progressReports::incrementAndGet,
                            () -> {}));
            byte[] payload = new byte[5_000_001];
            new Random(1).nextBytes(payload);
            List<Id> ids = List.of(new Id("digest", "x".repeat(20_000)));
            PacketOutput out = new PacketOutput(leader.getOutputStream());
            out.write(new QuorumMessage.Commit(1));
            out.write(new QuorumMessage.Request(1, 2, 3, payload, ids));
            out.write(new QuorumMessage.Proposal(2, payload));
            out.write(new QuorumMessage.Commit(2));
            out.flush();

            assertEquals(new QuorumMessage.Commit(1), arrived.take());
            QuorumMessage.Request request = (QuorumMessage.Request) arrived.take();
            assertArrayEquals(payload, request.body());
            assertEquals(ids, request.ids());
            assertArrayEquals(payload, ((QuorumMessage.Proposal) arrived.take()).txn());
            assertEquals(new QuorumMessage.Commit(2), arrived.take());
            link.close();
            threads.join();
            assertTrue(progressReports.get() > 0);
            assertTrue(stream.intake().unread().capacity() < 1 << 20, "the large buffer is released");
        }
    }
}
