package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An extended operation is sent only on a connection whose server has announced it. The test plays the server. */
class KeeperFeaturesTest {
    private static final Stat VIRTUAL = new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    private static final int GET_DATA = OpCode.GET_DATA.code();

    private final SteppedClient stepped =
            new SteppedClient(ClientOptions.of("one/app").withSessionTimeout(Duration.ofDays(1)), warning -> {});
    private final Client client = stepped.asClient(new SystemEnvironment(), Runnable::run);
    private int xid;

    @BeforeEach
    void connect() {
        stepped.connected(0);
        stepped.takeOutput();
        receive(frame -> {
            frame.writeInt(0);
            frame.writeInt(30_000);
            frame.writeLong(7);
            frame.writeBuffer(new byte[16]);
            frame.writeBoolean(false);
        });
    }

    private void reconnect() {
        stepped.disconnected("closed", 0);
        connect();
    }

    private void receive(Consumer<JuteWriter> content) {
        JuteWriter frame = new JuteWriter(64);
        int start = frame.beginFrame();
        content.accept(frame);
        frame.endFrame(start);
        stepped.received(frame.toByteArray(), 0);
    }

    /** Returns the opcode and path of each request since the last call. */
    private List<String> sent() {
        List<String> requests = new ArrayList<>();
        JuteReader output = JuteReader.of(stepped.takeOutput());
        while (output.remaining() > 0) {
            JuteReader request = JuteReader.of(output.readRaw(output.readInt()));
            xid = request.readInt();
            requests.add(request.readInt() + " " + request.readString());
        }
        return requests;
    }

    private void respond(ErrorCode code, Consumer<JuteWriter> body) {
        receive(frame -> {
            frame.writeInt(xid);
            frame.writeLong(1);
            frame.writeInt(code.code());
            body.accept(frame);
        });
    }

    /** Expects a request for the flags. Without flags, responds like Apache ZooKeeper. */
    private void announce(int... flags) {
        assertEquals(List.of(GET_DATA + " /keeper/feature_flags"), sent());
        respond(flags.length == 0 ? ErrorCode.NO_NODE : ErrorCode.OK, body -> {
            body.writeInt(flags.length);
            for (int each : flags) {
                body.writeByte(each);
            }
            body.writeStat(VIRTUAL);
        });
    }

    @Test
    void aListIsNotResentToTheNextServer() {
        CompletableFuture<ChildData> listed = client.childrenWithData("/a");
        announce(0xFF, 0xF0);
        assertEquals(List.of("506 /app/a"), sent());
        reconnect();
        assertEquals(List.of(OpCode.GET_CHILDREN2.code() + " /app/a"), sent());
        respond(ErrorCode.OK, body -> {
            body.writeStrings(List.of("deleted"));
            body.writeStat(VIRTUAL);
        });
        assertEquals(List.of(GET_DATA + " /app/a/deleted"), sent());
        respond(ErrorCode.NO_NODE, body -> {});
        assertTrue(listed.isDone());
        assertEquals(Set.of(), listed.join().children().keySet());
    }

    @Test
    void theFlagsAreReadOncePerConnection() {
        CompletableFuture<Optional<ChildStats>> first = client.tryChildrenWithStats("/a");
        announce();
        assertEquals(Optional.empty(), first.getNow(null));
        assertEquals(Optional.empty(), client.tryChildrenWithStats("/a").getNow(null));
        assertEquals(List.of(), sent());
        reconnect();
        assertFalse(client.tryChildrenWithStats("/a").isDone());
        announce(0xFF, 0xF0);
        assertEquals(List.of("506 /app/a"), sent());
    }

    @Test
    void anOlderKeeperGetsNoList() {
        CompletableFuture<Optional<ChildStats>> listed = client.tryChildrenWithStats("/a");
        announce(0xF8);
        assertEquals(Optional.empty(), listed.getNow(null));
        assertEquals(List.of(), sent());
    }

    @Test
    void aRecursiveRemoveNoticesWithdrawnFlags() {
        CompletableFuture<String> first = client.deleteAtomically("/a", 5);
        announce(0xFF, 0xF0);
        assertEquals(List.of("503 /app/a"), sent());
        respond(ErrorCode.OK, body -> {});
        assertEquals("/a", first.getNow(null));
        CompletableFuture<String> second = client.deleteAtomically("/b", 5);
        announce();
        assertEquals(List.of(), sent());
        assertTrue(second.handle((path, failure) -> ClientException.is(failure, ErrorCode.UNIMPLEMENTED))
                .getNow(false));
    }
}
