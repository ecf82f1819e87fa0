package io.zookit.assembly.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Member;
import io.zookit.wire.Endpoint;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests and responses that together exceed the memory of a gateway, which has 24 MB for them. */
@Tag("premerge")
class GatewayBurstsIT {
    private static final int CLIENTS = 40;
    private static final int STALLED_SENDERS = 10;
    private static final int CHILDREN = 1_300;

    @TempDir
    Path directory;

    /** Opens a session that announces a request of a megabyte, and sends nothing more. */
    private static Socket stalledSender(String address) throws IOException {
        Endpoint gateway = Endpoint.parseAll(address).get(0);
        Socket socket = new Socket(gateway.host(), gateway.port());
        // The protocol version, the last zxid, the timeout, the session id and the password.
        ByteBuffer connect = ByteBuffer.allocate(48)
                .putInt(44)
                .putInt(0)
                .putLong(0)
                .putInt(60_000)
                .putLong(0)
                .putInt(16);
        socket.getOutputStream().write(connect.array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt());
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES).putInt(1_000_000).array());
        return socket;
    }

    @Test
    @SuppressWarnings("try") // The last resource closes the clients while the gateway still runs.
    void burstsOfLargeWritesAndAListingAboveTheLimitDisconnectNobody() throws Exception {
        List<Client> clients = new ArrayList<>();
        List<Socket> stalled = new ArrayList<>();
        try (Member server = Member.standalone(
                        Distribution.built(),
                        directory,
                        "forceSync=no",
                        "maxClientCnxns=0",
                        "maxSessionTimeout=60000");
                GatewayProcess gateway = new GatewayProcess(directory, server.connectString(), List.of());
                AutoCloseable closer = () -> clients.parallelStream().forEach(Client::close)) {
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(Client.connect(gateway.connectString(), 60_000));
            }
            ZooKeeper first = clients.get(0).zk();
            first.create("/large", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (int i = 0; i < STALLED_SENDERS; i++) {
                stalled.add(stalledSender(gateway.connectString()));
            }

            List<CompletableFuture<Integer>> codes = new ArrayList<>();
            byte[] value = new byte[1_000_000];
            for (Client client : clients) {
                CompletableFuture<Integer> done = new CompletableFuture<>();
                client.zk().setData("/large", value, -1, (code, path, context, stat) -> done.complete(code), null);
                codes.add(done);
            }
            assertEquals(
                    Collections.nCopies(CLIENTS, 0),
                    codes.stream().map(CompletableFuture::join).toList(),
                    gateway.process()::text);

            for (int i = 0; i < CHILDREN; i++) {
                first.create(
                        "/large/" + i + "n".repeat(10_000),
                        null,
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (code, path, context, name) -> {},
                        null);
            }
            assertEquals(CHILDREN, first.getChildren("/large", false).size());
            assertEquals(CLIENTS, first.exists("/large", false).getVersion());
            assertEquals(0, gateway.metric("disconnects_total"), gateway.process()::text);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }
}
