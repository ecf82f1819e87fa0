package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that request more than they read, with a limit on unread responses that a few responses reach. */
@Tag("slow")
class UnreadResponsesTest {
    private static final int LARGE_BYTES = 900_000;
    private static final String UNREAD_BYTES_MAX = Integer.toString(2 << 20);

    @TempDir
    Path directory;

    private TestServer start() {
        return TestServer.start(directory, "limits.unreadAnswerBytes", UNREAD_BYTES_MAX);
    }

    @Test
    void manyConcurrentLongReadsAllComplete() {
        try (TestServer server = start();
                RawClient client = RawClient.open(server.address())) {
            create(client, "/long", LARGE_BYTES);
            List<Integer> xids = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                xids.add(sendGetData(client, "/long"));
            }
            for (int xid : xids) {
                RawClient.Frame reply = client.read();
                assertEquals(xid, reply.xid());
                assertEquals(LARGE_BYTES, reply.reader().readBuffer().length);
            }
        }
    }

    @Test
    void aClientMayFinishWritingBeforeItReads() {
        try (TestServer server = start();
                RawClient client = RawClient.open(server.address())) {
            create(client, "/long", LARGE_BYTES);
            for (int i = 0; i < 20; i++) {
                sendGetData(client, "/long");
            }
            for (int i = 0; i < 12; i++) {
                sendSetData(client, "/long", new byte[LARGE_BYTES]);
            }
            for (int i = 0; i < 20 + 12; i++) {
                assertEquals(0, client.read().error());
            }
        }
    }

    @Test
    void everyReadSeesTheWritesBeforeItAndNoneAfterIt() {
        try (TestServer server = start();
                RawClient client = RawClient.open(server.address())) {
            create(client, "/a", 1);
            for (int i = 0; i < 100; i++) {
                byte[] data = new byte[100_000];
                data[0] = (byte) i;
                sendSetData(client, "/a", data);
                sendGetData(client, "/a");
                sendGetData(client, "/a");
            }
            for (int i = 0; i < 100; i++) {
                assertEquals(0, client.read().error());
                assertEquals(i, client.read().reader().readBuffer()[0]);
                assertEquals(i, client.read().reader().readBuffer()[0]);
            }
        }
    }

    @Test
    void longListsOfChildrenForManyClientsWaitForEachOther() {
        try (TestServer server = start();
                RawClient owner = RawClient.open(server.address())) {
            String name = "x".repeat(500);
            owner.create("/parent", "", 0);
            for (int i = 0; i < 1_000; i++) {
                sendCreate(owner, "/parent/" + i + name, 0);
            }
            for (int i = 0; i < 1_000; i++) {
                assertEquals(0, owner.read().error());
            }
            List<RawClient> clients = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                RawClient client = RawClient.open(server.address());
                clients.add(client);
                client.request(OpCode.GET_CHILDREN, writer -> writePathWithoutWatch(writer, "/parent"));
                client.request(OpCode.GET_CHILDREN, writer -> writePathWithoutWatch(writer, "/parent"));
            }
            assertEquals(0, owner.getData("/parent", false).error());
            for (RawClient client : clients) {
                assertEquals(1_000, client.read().reader().readInt());
                assertEquals(1_000, client.read().reader().readInt());
                client.close();
            }
        }
    }

    @Test
    void aMultiReadWithAResponseAboveTheLimitIsRefused() {
        try (TestServer server = start();
                RawClient client = RawClient.open(server.address())) {
            create(client, "/long", LARGE_BYTES);
            assertEquals(0, multiRead(client, 2).error());
            assertEquals(
                    ErrorCode.MARSHALLING_ERROR.code(), multiRead(client, 3).error());
            assertEquals(0, client.getData("/long", false).error());
        }
    }

    private static RawClient.Frame multiRead(RawClient client, int parts) {
        return client.call(OpCode.MULTI_READ, writer -> {
            for (int i = 0; i < parts; i++) {
                header(writer, OpCode.GET_DATA.code(), false);
                writePathWithoutWatch(writer, "/long");
            }
            header(writer, -1, true);
        });
    }

    private static void header(JuteWriter writer, int type, boolean done) {
        writer.writeInt(type);
        writer.writeBoolean(done);
        writer.writeInt(-1);
    }

    private static void writePathWithoutWatch(JuteWriter writer, String path) {
        writer.writeString(path);
        writer.writeBoolean(false);
    }

    private static int sendGetData(RawClient client, String path) {
        return client.request(OpCode.GET_DATA, writer -> writePathWithoutWatch(writer, path));
    }

    private static void sendSetData(RawClient client, String path, byte[] data) {
        client.request(OpCode.SET_DATA, writer -> {
            writer.writeString(path);
            writer.writeBuffer(data);
            writer.writeInt(-1);
        });
    }

    private static void create(RawClient client, String path, int length) {
        sendCreate(client, path, length);
        assertEquals(path, JuteReader.of(client.read().body()).readString());
    }

    private static void sendCreate(RawClient client, String path, int length) {
        client.request(OpCode.CREATE, writer -> {
            writer.writeString(path);
            writer.writeBuffer(new byte[length]);
            writer.writeAcls(Acl.OPEN_UNSAFE);
            writer.writeInt(0);
        });
    }
}
