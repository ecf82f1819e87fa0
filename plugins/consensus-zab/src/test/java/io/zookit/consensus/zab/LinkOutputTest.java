package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.PeerSockets;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LinkOutputTest {
    private static final int TXN_BYTES = 50_000;

    private final PeerThreads threads = new PeerThreads(role -> work -> new Thread(work, role));
    private final PeerSockets sockets = PeerSockets.plain();
    private final ServerSocket port;
    private final PeerStream leader;
    private final Socket learner;
    private final LinkOutput output;

    LinkOutputTest() throws IOException {
        port = sockets.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        learner = sockets.dial((InetSocketAddress) port.getLocalSocketAddress(), 10_000);
        leader = PeerStream.plain(port.accept()).prompt();
        output = new LinkOutput(leader);
    }

    @AfterEach
    void close() throws IOException {
        output.close();
        leader.close();
        learner.close();
        port.close();
        threads.join();
    }

    private static long zxid(PeerInputBuffer intake) throws IOException {
        while (true) {
            QuorumMessage message = QuorumCodec.decode(intake.unread(), Integer.MAX_VALUE);
            if (message instanceof QuorumMessage.Proposal proposal) {
                return proposal.zxid();
            }
            intake.more();
        }
    }

    /** There is no writer: what arrives was written by the thread that has sent it. */
    @Test
    void aCycleIsSentWithoutAWriter() throws Exception {
        PeerInputBuffer intake = new PeerInputBuffer(learner.getInputStream());
        for (long zxid = 1; zxid <= 3; zxid++) {
            output.add(new QuorumMessage.Proposal(zxid, new byte[100]));
            assertTrue(output.endCycle());
            assertEquals(0, output.waiting());
            assertEquals(0, output.waitingBytes());
            assertEquals(zxid, zxid(intake));
        }
    }

    /** The other server hangs: the thread that sends goes on, and everything arrives in order once the other server reads. */
    @Test
    void outputNotAcceptedByThePeerIsQueuedForTheWriter() throws Exception {
        long sent = 0;
        while (output.waiting() < 10) {
            output.add(new QuorumMessage.Proposal(++sent, new byte[TXN_BYTES]));
            assertTrue(output.endCycle());
        }
        assertTrue(output.waitingBytes() >= 10 * TXN_BYTES);
        threads.start("writer", this::write);
        PeerInputBuffer intake = new PeerInputBuffer(learner.getInputStream());
        for (long zxid = 1; zxid <= sent; zxid++) {
            assertEquals(zxid, zxid(intake));
        }
        output.finish();
        assertEquals(-1, learner.getInputStream().read());
        assertEquals(0, output.waiting());
        assertEquals(0, output.waitingBytes());
    }

    private void write() {
        try {
            assertTrue(output.write());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aReaderThatWaitsEndsWithTheLink() throws Exception {
        QuorumLink link = new QuorumLink(1, leader, 0, 0, 8 << 20);
        threads.start("reader", () -> link.read(message -> {}, () -> {}, () -> {}));
        threads.start("writer", link::write);
        link.close();
        threads.join();
        assertTrue(link.isClosed());
    }
}
