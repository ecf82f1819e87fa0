package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.security.ClientSecurity;
import io.zookit.client.security.Wire;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RequestEncoder;
import io.zookit.wire.WireFormatException;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Responses may arrive in any fragments, and are read no faster than they can be delivered. */
class ReceivingTest {
    private static final int MANY = 64;
    private static final byte[] LONG_BODY = new byte[1024 * 1024];

    /** A response of this size takes many reads, and all of them count toward the limit. */
    @Test
    void readingStopsWhenLongResponsesAreNotDelivered() throws Exception {
        CountDownLatch slow = new CountDownLatch(1);
        ServerList servers = ServerList.parse("127.0.0.1:1", new Random(1));
        try (LoopbackServer server =
                        new LoopbackServer(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), LONG_BODY);
                CallbackThread callbacks = new CallbackThread("test")) {
            ClientOptions options = ClientOptions.of(server.address());
            ClientSession session = new ClientSession(new SessionSeries(options, false), servers, callbacks);
            SocketDriver driver = new SocketDriver(
                    session,
                    new AddressSelector(
                            ServerList.parse(server.address(), new Random(1)).servers(),
                            InetAddress::getAllByName,
                            new Random(1)),
                    ClientSecurity.of(Map.of(), false),
                    callbacks,
                    new Random(1),
                    2 * LONG_BODY.length);
            Thread thread = new Thread(driver, "test driver");
            thread.start();
            callbacks.later(() -> awaitQuietly(slow));
            List<Call<Integer>> calls = new ArrayList<>();
            for (int i = 0; i < MANY; i++) {
                Call<Integer> call = new Call<>(
                        OpCode.GET_DATA,
                        "/a",
                        RequestEncoder.pathWithoutWatch("/a"),
                        JuteReader::remaining,
                        new CompletableFuture<>(),
                        new OutstandingBytesLimit(1));
                calls.add(call);
                driver.execute(() -> session.submit(call, SocketDriver.now()));
            }
            while (!callbacks.isBehind() && server.answered() < MANY) {
                Thread.onSpinWait();
            }
            assertTrue(callbacks.isBehind(), "the server could send everything");
            slow.countDown();
            for (Call<Integer> call : calls) {
                assertEquals(LONG_BODY.length, call.result.get());
            }
            driver.execute(session::abandon);
            thread.join();
        }
    }

    @Test
    void aFailedIoThreadReportsItsCauseAndNoExpiry() throws Exception {
        OutOfMemoryError cause = new OutOfMemoryError("Java heap space");
        try (LoopbackServer server =
                        new LoopbackServer(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), new byte[0]);
                CallbackThread callbacks = new CallbackThread("test")) {
            ServerList servers = ServerList.parse(server.address(), new Random(1));
            SessionSeries series = new SessionSeries(ClientOptions.of(server.address()), true);
            ClientSession session = new ClientSession(series, servers, callbacks);
            SocketDriver driver = new SocketDriver(
                    session,
                    new AddressSelector(servers.servers(), InetAddress::getAllByName, new Random(1)),
                    ClientSecurity.of(Map.of(), false),
                    callbacks,
                    new Random(1),
                    1024);
            Call<Integer> decoded = new Call<>(
                    OpCode.GET_DATA,
                    "/a",
                    RequestEncoder.pathWithoutWatch("/a"),
                    _ -> {
                        throw cause;
                    },
                    new CompletableFuture<>(),
                    new OutstandingBytesLimit(1));
            Call<Integer> pending = SessionWithoutSocket.setData();
            Call<Integer> later = SessionWithoutSocket.setData();
            driver.execute(() -> session.submit(decoded, SocketDriver.now()));
            driver.execute(() -> session.submit(pending, SocketDriver.now()));
            driver.run();
            driver.execute(() -> session.submit(later, SocketDriver.now()));
            for (Call<Integer> call : List.of(decoded, pending, later)) {
                ClientException failure = SessionWithoutSocket.failureOf(call);
                assertEquals(ErrorCode.SYSTEM_ERROR, failure.code());
                assertEquals(cause, failure.getCause());
                assertEquals(call.equals(pending), failure.mayHaveHappened());
            }
            assertEquals(SessionState.CLOSED, session.state());
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** A connection that delivers the given bytes in fragments of a fixed size. */
    private record Pieces(ByteBuffer sent, int size) implements Wire {
        @Override
        public boolean handshake() {
            return true;
        }

        @Override
        public int read(ByteBuffer into) {
            if (!sent.hasRemaining()) {
                return -1;
            }
            int count = Math.min(size, Math.min(into.remaining(), sent.remaining()));
            into.put(sent.slice(sent.position(), count));
            sent.position(sent.position() + count);
            return count;
        }

        @Override
        public void write(ByteBuffer from) {}

        @Override
        public boolean isFull() {
            return false;
        }

        @Override
        public void end() {}
    }

    @Test
    void framesAreIndependentOfFragmentation() throws IOException {
        Random random = new Random(7);
        List<byte[]> frames = new ArrayList<>();
        JuteWriter sent = new JuteWriter(1024);
        for (int length : new int[] {0, 1, 5, 3_000, 200_000, 0, 2_044, 2_045, 64 * 1024, 65 * 1024, 7}) {
            byte[] frame = new byte[length];
            random.nextBytes(frame);
            frames.add(frame);
            sent.writeBuffer(frame);
        }
        for (int size : new int[] {1, 3, 1_000, 64 * 1024, 1_000_000}) {
            ReceivedFrames received = new ReceivedFrames(200_000);
            Wire wire = new Pieces(ByteBuffer.wrap(sent.toByteArray()), size);
            int count = 0;
            while (count < frames.size()) {
                received.read(wire);
                for (ByteBuffer frame = received.next(); frame != null; frame = received.next()) {
                    assertEquals(ByteBuffer.wrap(frames.get(count)), frame, "frame " + count + ", pieces of " + size);
                    count++;
                }
            }
            assertThrows(EOFException.class, () -> received.read(wire));
        }
    }

    @Test
    void anOversizedFrameIsRejectedByItsLength() throws IOException {
        for (int length : new int[] {101, -1, Integer.MAX_VALUE}) {
            ReceivedFrames received = new ReceivedFrames(100);
            received.read(new Pieces(ByteBuffer.allocate(4).putInt(0, length), 4));
            assertThrows(WireFormatException.class, received::next);
        }
    }
}
