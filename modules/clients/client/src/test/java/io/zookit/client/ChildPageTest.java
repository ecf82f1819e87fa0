package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.client.subtree.BoundedListing;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ChildPageRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RequestEncoder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Listings in pages on each kind of server. The test plays the server. */
class ChildPageTest {
    private static final Stat STAT = new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 100_000_000, 0);
    private static final List<String> NAMES = List.of("x", "y");

    private final SteppedClient stepped =
            new SteppedClient(ClientOptions.of("one/app").withSessionTimeout(Duration.ofDays(1)), warning -> {});
    private final Client client = stepped.asClient(new SystemEnvironment(), Runnable::run);

    private void connect(boolean isZookit) {
        stepped.connected(0);
        stepped.takeOutput();
        receive(frame -> {
            frame.writeInt(isZookit ? ChangesRequest.ABILITY : 0);
            frame.writeInt(30_000);
            frame.writeLong(7);
            frame.writeBuffer(new byte[16]);
            frame.writeBoolean(false);
        });
    }

    private void receive(Consumer<JuteWriter> content) {
        JuteWriter frame = new JuteWriter(64);
        int start = frame.beginFrame();
        content.accept(frame);
        frame.endFrame(start);
        stepped.received(frame.toByteArray(), 0);
    }

    /** Expects exactly one request. A server without pages sends no cursor. */
    private void respond(byte[] expectedBody, @Nullable String cursor) {
        JuteReader request = JuteReader.of(stepped.takeOutput());
        request.readInt();
        int xid = request.readInt();
        assertEquals(OpCode.GET_CHILDREN2.code(), request.readInt());
        assertArrayEquals(expectedBody, request.readRaw(request.remaining()));
        receive(frame -> {
            frame.writeInt(xid);
            frame.writeLong(1);
            frame.writeInt(0);
            frame.writeStrings(NAMES);
            frame.writeStat(STAT);
            if (cursor != null) {
                frame.writeString(cursor);
            }
        });
    }

    @Test
    void theCursorPassesThroughUnchanged() {
        connect(true);
        CompletableFuture<ChildPage> page = client.childPage("/a", "one");
        respond(ChildPageRequest.encode("/app/a", "one"), "two");
        assertEquals(new ChildPage(NAMES, STAT, "two"), page.getNow(null));
    }

    @Test
    void aJoinedListStartsAgainWithoutDuplicates() {
        connect(true);
        CompletableFuture<Children> all = BoundedListing.readAll(client, "/a");
        respond(ChildPageRequest.encode("/app/a", ""), "one");
        respond(ChildPageRequest.encode("/app/a", "one"), "two");
        respond(ChildPageRequest.encode("/app/a", "two"), null);
        respond(ChildPageRequest.encode("/app/a", ""), null);
        assertEquals(new Children(NAMES, STAT), all.getNow(null));
    }

    @Test
    void anOlderZookitServerSendsTheOnlyPage() {
        connect(true);
        CompletableFuture<ChildPage> page = client.childPage("/a", ChildPage.FIRST);
        respond(ChildPageRequest.encode("/app/a", ""), null);
        assertEquals(new ChildPage(NAMES, STAT, ""), page.getNow(null));
    }

    @Test
    void anotherServerGetsAStandardRequestAlsoIfItIsResent() {
        connect(true);
        CompletableFuture<ChildPage> page = client.childPage("/a", ChildPage.FIRST);
        stepped.disconnected("closed", 0);
        connect(false);
        respond(RequestEncoder.pathWithoutWatch("/app/a"), null);
        assertEquals(new ChildPage(NAMES, STAT, ""), page.getNow(null));
    }

    @Test
    void aServerThatIgnoresTheCursorCausesNoDuplicates() {
        connect(true);
        CompletableFuture<ChildPage> page = client.childPage("/a", "one");
        respond(ChildPageRequest.encode("/app/a", "one"), null);
        assertEquals(
                ErrorCode.BAD_ARGUMENTS,
                assertThrows(ClientException.class, () -> Client.await(page)).code());
        assertEquals(SessionState.CONNECTED, client.state());
    }
}
