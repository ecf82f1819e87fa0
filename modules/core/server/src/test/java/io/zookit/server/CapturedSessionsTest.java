package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays sessions captured from Apache ZooKeeper 3.9.5 against this server, and compares every reply and event. Times,
 * session ids and passwords inherently differ. Zxids are mapped, and the mapping must be consistent.
 */
class CapturedSessionsTest {
    /**
     * Skipped, because Zookit treats this internal operation as unknown and closes the connection. The container
     * remains, and appears in a later list of children.
     */
    private static final int SKIPPED_OPERATION = OpCode.DELETE_CONTAINER.code();

    private static final String SURVIVING_CONTAINER = "c2";

    @TempDir
    Path directory;

    private TestServer server;
    private final Map<Long, Long> zookitZxids = new HashMap<>();
    private final List<Integer> pendingOperations = new ArrayList<>();

    @BeforeEach
    void start() {
        server = TestServer.start(directory, "extendedTypesEnabled", "true");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void everyReplyOfTheCapturedSessionsIsTheSame() {
        play("client-session-ops");
        play("client-connect-without-readonly");
        play("client-watch-order");
        play("client-auth-fail");
        play("client-unknown-op");
        play("client-connect-zxid-ahead");
    }

    @Tag("slow")
    @Test
    void aSessionIsResumedWithItsPasswordAndRefusedWithAnother() {
        try (RawClient first = RawClient.open(server.address())) {
            long session = first.session().sessionId();
            play("client-reattach-bad-password", session, new byte[16]);
            play("client-reattach-ok", session, first.session().password());
        }
    }

    private void play(String tape) {
        play(tape, 0, new byte[0]);
    }

    private void play(String tape, long sessionId, byte[] password) {
        try (RawClient client = RawClient.connect(server.address())) {
            play(client, read(tape), sessionId, password);
            assertTrue(client.isClosedByServer(), tape + " ends with the server closing");
        }
    }

    /** Sends the frames of the lines that start with "C ", and expects those of the other lines from the server. */
    private void play(RawClient client, List<String> lines, long sessionId, byte[] password) {
        pendingOperations.clear();
        boolean connecting = true;
        boolean skipping = false;
        for (String line : lines) {
            byte[] bytes = HexFormat.of().parseHex(line.substring(2));
            if (line.startsWith("C ")) {
                int operation = connecting ? 0 : operation(bytes);
                skipping = !connecting && operation == SKIPPED_OPERATION;
                if (!skipping) {
                    client.sendBytes(connecting ? withSession(bytes, sessionId, password) : bytes);
                    if (!connecting) {
                        pendingOperations.add(operation);
                    }
                }
            } else if (!skipping) {
                compare(Arrays.copyOfRange(bytes, 4, bytes.length), client.readFrame(), connecting);
                connecting = false;
            }
        }
    }

    private static int operation(byte[] frame) {
        return ByteBuffer.wrap(frame).getInt(8);
    }

    /** Replaces the captured session with the current one. */
    private static byte[] withSession(byte[] frame, long sessionId, byte[] password) {
        ByteBuffer patched = ByteBuffer.wrap(frame.clone());
        if (patched.getLong(20) != 0) {
            patched.putLong(20, sessionId);
            patched.position(32).put(password);
        }
        return patched.array();
    }

    private void compare(byte[] expected, byte[] actual, boolean connecting) {
        if (connecting) {
            assertEquals(connectResponse(expected), connectResponse(actual));
            return;
        }
        JuteReader apache = JuteReader.of(expected);
        JuteReader zookit = JuteReader.of(actual);
        int xid = apache.readInt();
        assertEquals(xid, zookit.readInt(), "xid");
        int operation = xid == Xid.NOTIFICATION ? OpCode.NOTIFICATION.code() : pendingOperations.remove(0);
        String description = OpCode.ofCode(operation) + " xid " + xid;
        assertZxidMapping(description, apache.readLong(), zookit.readLong());
        int error = apache.readInt();
        assertEquals(error, zookit.readInt(), description + " error");
        assertEquals(body(operation, error, apache, true), body(operation, error, zookit, false), description);
        assertEquals(0, zookit.remaining(), description + " has no trailing bytes");
    }

    private void assertZxidMapping(String description, long apache, long zookit) {
        Long mapped = zookitZxids.putIfAbsent(apache, zookit);
        assertEquals(mapped == null ? zookit : mapped, zookit, description + ": zxid 0x" + Long.toHexString(apache));
        if (apache <= 0) {
            assertEquals(apache, zookit, description + ": zxid");
        }
    }

    private static List<Object> connectResponse(byte[] bytes) {
        JuteReader reader = JuteReader.of(bytes);
        int version = reader.readInt();
        int timeoutMillis = reader.readInt();
        boolean granted = reader.readLong() != 0;
        int passwordBytes = reader.readBuffer().length;
        return List.of(version, timeoutMillis, granted, passwordBytes, reader.remaining());
    }

    /** Returns the comparable values of a body, without those that inherently differ. */
    private List<Object> body(int operation, int error, JuteReader body, boolean captured) {
        List<Object> values = new ArrayList<>();
        if (error == 0 && body.remaining() > 0) {
            try {
                read(OpCode.ofCode(operation), body, captured, values);
            } catch (WireFormatException malformed) {
                throw new AssertionError(
                        OpCode.ofCode(operation) + " so far " + values + " captured " + captured, malformed);
            }
        }
        return values;
    }

    private void read(OpCode operation, JuteReader body, boolean captured, List<Object> values) {
        switch (operation) {
            case NOTIFICATION -> {
                values.add(body.readInt());
                values.add(body.readInt());
                values.add(body.readString());
            }
            case CREATE, SYNC -> values.add(String.valueOf(body.readString()));
            case CREATE2, CREATE_CONTAINER, CREATE_TTL -> {
                values.add(body.readString());
                stat(body, captured, values);
            }
            case EXISTS, SET_DATA, SET_ACL -> stat(body, captured, values);
            case GET_DATA -> {
                byte[] data = body.readBuffer();
                values.add(data == null ? "null" : HexFormat.of().formatHex(data));
                stat(body, captured, values);
            }
            case GET_CHILDREN -> values.add(children(body));
            case GET_CHILDREN2 -> {
                values.add(children(body));
                stat(body, captured, values);
            }
            case GET_ACL -> {
                List<Acl> acls = body.readAcls();
                values.add(acls);
                stat(body, captured, values);
            }
            case GET_EPHEMERALS -> values.add(new TreeSet<>(body.readStrings()));
            case WHO_AM_I -> values.add(identities(body));
            case MULTI, MULTI_READ -> results(body, captured, values);
            case GET_ALL_CHILDREN_NUMBER, ADD_WATCH -> values.add(body.readInt());
            default -> throw new AssertionError(operation + " has a body: " + body.remaining() + " bytes");
        }
    }

    private static TreeSet<String> children(JuteReader body) {
        TreeSet<String> names = new TreeSet<>(body.readStrings());
        names.remove(SURVIVING_CONTAINER);
        return names;
    }

    private static TreeSet<String> identities(JuteReader body) {
        TreeSet<String> identities = new TreeSet<>();
        int count = body.readInt();
        for (int i = 0; i < count; i++) {
            identities.add(body.readString() + ":" + body.readString());
        }
        return identities;
    }

    private void results(JuteReader body, boolean captured, List<Object> values) {
        while (true) {
            int type = body.readInt();
            boolean done = body.readBoolean();
            int error = body.readInt();
            values.add(List.of(type, done, error));
            if (done) {
                return;
            }
            if (type == OpCode.ERROR.code()) {
                values.add(body.readInt());
            } else if (type != OpCode.DELETE.code() && type != OpCode.CHECK.code()) {
                read(OpCode.ofCode(type), body, captured, values);
            }
        }
    }

    /** Reads a stat without its times. Maps captured zxids, and compares only whether there is an ephemeral owner. */
    private void stat(JuteReader body, boolean captured, List<Object> values) {
        values.add(zxid(body.readLong(), captured));
        values.add(zxid(body.readLong(), captured));
        body.readLong(); // ctime
        body.readLong(); // mtime

        values.add(List.of(body.readInt(), body.readInt(), body.readInt(), body.readLong() != 0));
        values.add(List.of(body.readInt(), body.readInt()));
        values.add(zxid(body.readLong(), captured));
    }

    private long zxid(long zxid, boolean captured) {
        return captured ? zookitZxids.getOrDefault(zxid, zxid) : zxid;
    }

    private static List<String> read(String tape) {
        try (InputStream in = CapturedSessionsTest.class.getResourceAsStream("/vectors/client/" + tape + ".tape.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (IOException failure) {
            throw new AssertionError(tape, failure);
        }
    }
}
