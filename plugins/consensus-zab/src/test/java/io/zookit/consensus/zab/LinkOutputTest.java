package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.PeerSockets;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@ParameterizedClass
@ValueSource(strings = {"plaintext", "TLSv1.2", "TLSv1.3"})
class LinkOutputTest {
    private static final int TXN_BYTES = 50_000;

    private final PeerThreads threads = new PeerThreads(role -> work -> new Thread(work, role));
    private final PeerSockets sockets = PeerSockets.plain();
    private final ServerSocket port;
    private final PeerStream leader;
    private final Socket learner;
    private final LinkOutput output;

    LinkOutputTest(String protocol) throws Exception {
        port = sockets.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Socket dialed = sockets.dial((InetSocketAddress) port.getLocalSocketAddress(), 10_000);
        if (protocol.equals("plaintext")) {
            learner = dialed;
            leader = PeerStream.plain(port.accept()).nonBlocking();
        } else {
            SSLSocketFactory tls = selfSigned(protocol);
            RedirectableSocket underlying = new RedirectableSocket(port.accept());
            SSLSocket accepted = (SSLSocket) tls.createSocket(underlying, null, true);
            SSLSocket client = (SSLSocket) tls.createSocket(dialed, "leader", 0, true);
            threads.start("handshake", client::getSession);
            accepted.startHandshake();
            assertEquals(protocol, client.getSession().getProtocol());
            learner = client;
            leader = PeerStream.encrypted(underlying, accepted, accepted.getInputStream())
                    .nonBlocking();
        }
        output = new LinkOutput(leader);
    }

    private static SSLSocketFactory selfSigned(String protocol) throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=leader")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        SSLContext context = SSLContext.getInstance(protocol);
        context.init(bundle.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {bundle.toTrustManager()}, null);
        return context.getSocketFactory();
    }

    @AfterEach
    void close() throws IOException {
        output.close();
        leader.close();
        learner.close();
        port.close();
        threads.join();
    }

    private static long readProposalZxid(PeerInputBuffer input) throws IOException {
        while (true) {
            QuorumMessage message = QuorumCodec.decode(input.unread(), Integer.MAX_VALUE);
            if (message instanceof QuorumMessage.Proposal proposal) {
                return proposal.zxid();
            }
            input.more();
        }
    }

    /** There is no writer thread, so the sending thread must have written the bytes. */
    @Test
    void aCycleIsSentWithoutAWriter() throws Exception {
        PeerInputBuffer input = new PeerInputBuffer(learner.getInputStream());
        for (long zxid = 1; zxid <= 3; zxid++) {
            output.add(new QuorumMessage.Proposal(zxid, new byte[100]));
            assertTrue(output.endCycle());
            assertEquals(0, output.waiting());
            assertEquals(0, output.waitingBytes());
            assertEquals(zxid, readProposalZxid(input));
        }
    }

    /** The peer stalls. The sender does not block, and everything arrives in order once the peer reads. */
    @Test
    void outputNotAcceptedByThePeerIsQueuedForTheWriter() throws Exception {
        long sent = 0;
        while (output.waiting() < 10) {
            output.add(new QuorumMessage.Proposal(++sent, new byte[TXN_BYTES]));
            assertTrue(output.endCycle());
        }
        assertTrue(output.waitingBytes() >= 10 * TXN_BYTES);
        threads.start("writer", this::runWriter);
        PeerInputBuffer input = new PeerInputBuffer(learner.getInputStream());
        for (long zxid = 1; zxid <= sent; zxid++) {
            assertEquals(zxid, readProposalZxid(input));
        }
        output.finish();
        assertEquals(-1, learner.getInputStream().read());
        assertEquals(0, output.waiting());
        assertEquals(0, output.waitingBytes());
    }

    /** With TLS, the last packet may be encrypted but unsent, and the reader thread responds to a key update behind it. */
    @Test
    void aFullSocketBlocksNoReadAndLosesNoPacket() throws Exception {
        long sent = 0;
        while (output.waiting() == 0) {
            output.add(new QuorumMessage.Proposal(++sent, new byte[10_000]));
            assertTrue(output.endCycle());
        }
        sendAfterKeyUpdate();

        threads.start("writer", this::runWriter);
        PeerInputBuffer input = new PeerInputBuffer(learner.getInputStream());
        for (long zxid = 1; zxid <= sent; zxid++) {
            assertEquals(zxid, readProposalZxid(input));
        }
        output.add(new QuorumMessage.Proposal(++sent, new byte[1 << 20]));
        assertTrue(output.endCycle());
        assertEquals(sent, readProposalZxid(input));
        output.finish();
        assertEquals(-1, learner.getInputStream().read());
    }

    /** A learner writes nothing while it receives a snapshot. */
    @Test
    void aLinkThatOnlyReadsSurvivesKeyUpdates() throws Exception {
        for (int i = 0; i < 2_000; i++) {
            sendAfterKeyUpdate();
        }
    }

    private void sendAfterKeyUpdate() throws IOException {
        if (learner instanceof SSLSocket tls && tls.getSession().getProtocol().equals("TLSv1.3")) {
            tls.startHandshake();
        }
        learner.getOutputStream().write(7);
        assertEquals(7, leader.intake().need(1).get());
    }

    @Test
    void aReadTimesOut() throws Exception {
        leader.readTimeoutMillis(1);
        assertThrows(SocketTimeoutException.class, leader.intake()::more);
    }

    private void runWriter() {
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
