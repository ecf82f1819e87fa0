package io.zookit.assembly.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Trees;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.ChangeStream;
import io.zookit.client.ClientOptions;
import io.zookit.model.CreateMode;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that the consumers of the transaction log receive the writes of ClickHouse Keeper's operations. */
class KeeperWritesIT {
    private static final int CREATE = 1;
    private static final int SET_DATA = 5;
    private static final int MULTI = 14;
    private static final int CHECK_NOT_EXISTS = 501;
    private static final int CREATE_IF_NOT_EXISTS = 502;
    private static final int REMOVE_RECURSIVE = 503;
    private static final int CHECK_STAT = 504;
    private static final int TRY_REMOVE = 505;
    private static final List<Object> END = List.of(-1, true, -1);

    @TempDir
    Path directory = Path.of("");

    /** One change: the name of its operation in the history, its path and its zxid. */
    private record Change(String operation, String path, long zxid) {}

    /** Sends extended writes that change the tree, change nothing, or fail. Returns the expected changes. */
    private static List<Change> write(KeeperSession session) throws IOException {
        List<Change> changes = new ArrayList<>();
        long zxid = session.call(0, CREATE_IF_NOT_EXISTS, create("/k/a", 0));
        changes.add(new Change("create", "/k/a", zxid));
        session.call(0, CREATE_IF_NOT_EXISTS, create("/k/a", 0));
        session.call(-101, CREATE_IF_NOT_EXISTS, create("/k/none/a", 0));

        zxid = session.call(
                0,
                MULTI,
                List.of(
                        part(CHECK_NOT_EXISTS, "/k/a/b", -1),
                        part(CREATE, create("/k/a/b", 0)),
                        part(CREATE_IF_NOT_EXISTS, create("/k/a/b/c", 1)),
                        part(CHECK_STAT, "/k/a/b", 0, new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, 1, -1)),
                        part(CREATE_IF_NOT_EXISTS, create("/k/leaf", 0)),
                        part(SET_DATA, "/k/a", "new", -1),
                        END));
        changes.add(new Change("create", "/k/a/b", zxid));
        changes.add(new Change("create", "/k/a/b/c", zxid));
        changes.add(new Change("create", "/k/leaf", zxid));
        changes.add(new Change("setData", "/k/a", zxid));

        // A failed multi has the error in its parts.
        session.call(0, MULTI, List.of(part(REMOVE_RECURSIVE, "/k/a", 100), part(CHECK_NOT_EXISTS, "/k", -1), END));
        session.call(-111, REMOVE_RECURSIVE, List.of("/k/a", 2));
        session.call(0, TRY_REMOVE, List.of("/k/a", -1));
        zxid = session.call(0, TRY_REMOVE, List.of("/k/leaf", 0));
        changes.add(new Change("delete", "/k/leaf", zxid));
        zxid = session.call(0, REMOVE_RECURSIVE, List.of("/k/a/b", 2));
        changes.add(new Change("delete", "/k/a/b/c", zxid));
        changes.add(new Change("delete", "/k/a/b", zxid));

        zxid = session.call(
                0,
                MULTI,
                List.of(
                        part(REMOVE_RECURSIVE, "/k/a", 100),
                        part(CREATE_IF_NOT_EXISTS, create("/k/a", 0)),
                        part(CREATE_IF_NOT_EXISTS, create("/k/a/last", 1)),
                        END));
        changes.add(new Change("delete", "/k/a", zxid));
        changes.add(new Change("create", "/k/a", zxid));
        changes.add(new Change("create", "/k/a/last", zxid));
        return changes;
    }

    private static List<Object> create(String path, int flags) {
        return List.of(path, "data of " + path, 1, Permissions.ALL, "world", "anyone", flags);
    }

    private static List<Object> part(int opcode, Object... fields) {
        return List.of(opcode, false, -1, List.of(fields));
    }

    @Test
    void theChangeStreamTheHistoryAndApacheReceiveExtendedWrites() throws Exception {
        List<Change> expected;
        Map<String, String> tree;
        try (Member server = Member.standalone(Distribution.built(), directory, "plugin.storage=files");
                io.zookit.client.Client follower =
                        io.zookit.client.Client.connect(ClientOptions.of(server.connectString()));
                KeeperSession session = new KeeperSession(server.clientPort());
                Client reader = Client.connect(server)) {
            follower.blocking().create("/k", null, CreateMode.PERSISTENT);
            ChangeLedger stream = new ChangeLedger();
            ChangeStream changes = follower.changes("/k", stream);
            Waiting.until(() -> changes.zxid() > 0, () -> "the stream is up to date");
            expected = write(session);
            stream.await("/k/a/last");
            assertEquals(expected, streamed(stream));
            tree = Trees.read(reader.zk());
            // Without a snapshot at shutdown, Apache has to replay every transaction.
            server.process().kill();
        }
        assertEquals(expected, history());
        try (ApacheProcess apache = ApacheProcess.start(directory, "4lw.commands.whitelist=srvr,mntr");
                Client reader = Client.connect(apache.connectString())) {
            assertTrue(tree.containsKey("/k/a/last"));
            assertEquals(tree, Trees.read(reader.zk()));
            assertTrue(FourLetterWords.send(apache.port(), "mntr").contains("zk_digest_mismatches_count\t0\n"));
        }
    }

    private static List<Change> streamed(ChangeLedger stream) {
        Map<String, String> operations = Map.of("CREATED", "create", "DELETED", "delete", "DATA_CHANGED", "setData");
        return stream.changes().stream()
                .filter(event -> !event.path().equals("/k"))
                .map(event -> new Change(operations.get(event.type().name()), event.path(), event.zxid()))
                .toList();
    }

    private List<Change> history() throws Exception {
        String text = ToolRun.tool(
                        directory,
                        Map.of(),
                        "history",
                        "/k",
                        "--data",
                        directory.resolve("zoo.cfg").toString())
                .expect(0)
                .text();
        List<Change> changes = new ArrayList<>();
        Matcher line = Pattern.compile("0x(\\p{XDigit}+) session \\S+ (\\w+) (/k/\\S+)")
                .matcher(text);
        while (line.find()) {
            changes.add(new Change(line.group(2), line.group(3), Long.parseLong(line.group(1), 16)));
        }
        return changes;
    }

    /** A session that encodes requests field by field. */
    private static final class KeeperSession implements AutoCloseable {
        private static final int TIMEOUT_MILLIS = 40_000;

        private final Socket socket;
        private int xid;

        KeeperSession(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout((int) Running.PATIENCE.toMillis());
            exchange(List.of(0, 0L, TIMEOUT_MILLIS, 0L, "\0".repeat(16), false));
        }

        /** Sends a request, asserts the error in the response header, and returns its zxid. */
        long call(int error, int opcode, List<?> fields) throws IOException {
            JuteReader response = exchange(List.of(++xid, opcode, fields));
            assertEquals(xid, response.readInt());
            long zxid = response.readLong();
            assertEquals(error, response.readInt(), fields::toString);
            return zxid;
        }

        private JuteReader exchange(List<?> fields) throws IOException {
            JuteWriter frame = new JuteWriter(256);
            int start = frame.beginFrame();
            encode(frame, fields);
            frame.endFrame(start);
            socket.getOutputStream().write(frame.toByteArray());
            DataInputStream input = new DataInputStream(socket.getInputStream());
            return JuteReader.of(input.readNBytes(input.readInt()));
        }

        private static void encode(JuteWriter frame, Object field) {
            if (field instanceof List<?> fields) {
                fields.forEach(each -> encode(frame, each));
            } else if (field instanceof String text) {
                frame.writeString(text);
            } else if (field instanceof Boolean flag) {
                frame.writeBoolean(flag);
            } else if (field instanceof Long number) {
                frame.writeLong(number);
            } else if (field instanceof Stat stat) {
                frame.writeStat(stat);
            } else {
                frame.writeInt((Integer) field);
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
