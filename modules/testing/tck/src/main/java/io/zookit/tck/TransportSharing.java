package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.spi.transport.Connection;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests for sending buffers whose content never changes. A transport may send such a buffer without copying it, or copy
 * it like any other data.
 */
interface TransportSharing extends TransportRules {
    @Test
    @Remedy("Queue the bytes of sendUnchanging() in order with those of send(), without changing the buffer.")
    default void whatNeverChangesLeavesInOrderWithWhatWasCopied() throws Exception {
        Random random = new Random(11);
        byte[] all = new byte[8 << 20];
        random.nextBytes(all);
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            sendInParts(served.connection(), all, new Random(12));
            return ServedConnection.Script.TAKE_ALL.received(served, bytes);
        });
        LoopbackClient client = listen(pipeline).connect();
        client.send("?");
        assertArrayEquals(all, client.read(all.length));
        // Send from a thread other than the connection's.
        sendInParts(pipeline.next().connection(), all, random);
        assertArrayEquals(all, client.read(all.length));
    }

    private static void sendInParts(Connection connection, byte[] all, Random random) {
        for (int from = 0; from < all.length; ) {
            int length = Math.min(all.length - from, 1 + random.nextInt(random.nextBoolean() ? 500 : 700_000));
            ByteBuffer part = ByteBuffer.wrap(all, from, length);
            if (random.nextBoolean()) {
                connection.sendUnchanging(part);
            } else {
                connection.send(part);
            }
            assertEquals(length, part.remaining());
            from += length;
        }
    }

    @Test
    @Remedy("In sendUnchanging(), keep a separate position for each connection.")
    default void oneArrayServesManyClientsThatReadWhenTheyLike() throws Exception {
        byte[] shared = new byte[TransportStopping.MORE_THAN_SOCKETS_HOLD / 4];
        new Random(13).nextBytes(shared);
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.TAKE_ALL);
        TransportBench.Listening listening = listen(pipeline);
        List<LoopbackClient> clients = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            clients.add(listening.connect());
            pipeline.next().connection().sendUnchanging(ByteBuffer.wrap(shared));
        }
        for (int i = clients.size() - 1; i >= 0; i--) {
            assertArrayEquals(shared, clients.get(i).read(shared.length));
        }
    }

    @Test
    @Remedy("Do not count the bytes of sendUnchanging() toward the output that pauses reading.")
    default void aClientIsReadFromWhileItLeavesUnreadWhatNeverChanges() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.NOTE_ALL);
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();
        assumeTrue(shares(served.connection()), "this transport copies all that it sends");
        served.connection().sendUnchanging(ByteBuffer.allocate(TransportStopping.MORE_THAN_SOCKETS_HOLD));
        client.send("a");
        served.awaitNote("a");
        client.skip(TransportStopping.MORE_THAN_SOCKETS_HOLD);
        served.awaitTaken();
        TransportStopping.awaitNothingPending(served);
    }

    private static boolean shares(Connection connection) throws NoSuchMethodException {
        return connection
                        .getClass()
                        .getMethod("sendUnchanging", ByteBuffer.class)
                        .getDeclaringClass()
                != Connection.class;
    }
}
