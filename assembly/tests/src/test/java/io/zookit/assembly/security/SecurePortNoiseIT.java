package io.zookit.assembly.security;

import static io.zookit.assembly.fixture.Client.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Opens thousands of useless connections to a TLS port while a valid client is active. */
@Timeout(600)
class SecurePortNoiseIT {
    private static final int OF_EACH_KIND = 400;
    /** Slightly more than an idle server needs. */
    private static final String HEAP = "-Xmx64m";

    private final Distribution distribution = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    private final Keys keys;

    SecurePortNoiseIT(@TempDir Path files) throws Exception {
        keys = new Keys(files);
    }

    /** Returns the ClientHello of a client that supports only one TLS version. */
    private byte[] hello(String version) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, null, null);
        SSLEngine engine = context.createSSLEngine("localhost", 1);
        engine.setUseClientMode(true);
        engine.setEnabledProtocols(new String[] {version});
        ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), record);
        return Arrays.copyOf(record.array(), record.position());
    }

    @Test
    void aValidClientIsServedThroughout() throws Exception {
        byte[] hello = hello("TLSv1.3");
        byte[] old = hello("TLSv1.2");
        List<byte[]> kinds = List.of(
                new byte[0],
                "ruok and more than a word".getBytes(StandardCharsets.US_ASCII),
                Arrays.copyOf(hello, hello.length / 2),
                hello,
                old);
        String[] lines = Arrays.copyOf(Keys.linesFor(keys.secret("server", keys.issue("server"))), 4);
        lines[2] = "maxClientCnxns=0";
        lines[3] = "ssl.enabledProtocols=TLSv1.3";
        try (Member server = Member.standaloneWithTls(
                        distribution, directory.resolve("server"), Map.of("SERVER_JVMFLAGS", HEAP), lines);
                Client client = Client.begin(server.connectString(), keys.client(keys.issue("client")));
                Selector selector = Selector.open()) {
            client.await(KeeperState.SyncConnected);
            long session = client.zk().getSessionId();
            client.zk().create("/a", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            try {
                for (int i = 0; i < OF_EACH_KIND; i++) {
                    for (byte[] first : kinds) {
                        open(server.clientPort(), first, selector);
                    }
                    client.zk().setData("/a", bytes("after " + i), i);
                }
                awaitEnds(selector);
            } finally {
                for (SelectionKey left : selector.keys()) {
                    left.channel().close();
                }
            }
            client.zk().setData("/a", bytes("after all"), OF_EACH_KIND);
            assertEquals(session, client.zk().exists("/a", false).getEphemeralOwner());
            try (Client next = Client.begin(server.connectString(), keys.client(keys.issue("next")))) {
                next.await(KeeperState.SyncConnected);
            }
            assertFalse(
                    server.process().text().contains("OutOfMemory"),
                    server.process().text());
        }
    }

    private static void open(int port, byte[] first, Selector selector) throws IOException {
        SocketChannel channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        Socket socket = channel.socket();
        socket.getOutputStream().write(first);
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ);
    }

    /** Waits until the server has closed every connection. */
    private static void awaitEnds(Selector selector) throws Exception {
        ByteBuffer answer = ByteBuffer.allocate(1 << 16);
        Waiting.until(
                () -> {
                    selector.select(1_000);
                    for (SelectionKey key : selector.selectedKeys()) {
                        if (isOver((SocketChannel) key.channel(), answer.clear())) {
                            key.channel().close();
                        }
                    }
                    selector.selectedKeys().clear();
                    selector.selectNow();
                    return selector.keys().isEmpty();
                },
                () -> "the server has ended " + selector.keys().size() + " more connections");
    }

    private static boolean isOver(SocketChannel channel, ByteBuffer answer) {
        try {
            return channel.read(answer) < 0;
        } catch (IOException reset) {
            return true;
        }
    }
}
