package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests for closing connections and transports. Every test also checks that closed() is called exactly once. */
interface TransportClosing extends TransportRules {
    @Test
    @Remedy("Call closed() at the end of the stream, and then ignore send(), resumeReading() and close().")
    default void noticesThatTheClientCloses() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.NOTE_ALL);
        LoopbackClient client = listen(pipeline).connect();
        client.send("bye");
        client.close();
        ServedConnection served = pipeline.next();
        served.awaitNote("bye");
        served.awaitClosed();
        assertEquals(0, served.connection().pendingBytes());
        served.connection().send(ServedConnection.text("to nobody"));
        served.connection().resumeReading();
        served.connection().close();
    }

    @Test
    @Remedy("Call closed() if a read fails.")
    default void noticesThatTheClientResets() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.NOTE_ALL);
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();
        client.send("x");
        served.awaitNote("x");
        client.reset();
        served.awaitClosed();
    }

    @Test
    @Remedy("If a write fails, discard the pending bytes and call closed().")
    default void noticesAResetWhileBytesArePending() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.TAKE_ALL);
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();
        served.connection().send(ByteBuffer.allocate(TransportStopping.MORE_THAN_SOCKETS_HOLD));
        client.skip(1);
        client.reset();
        served.awaitClosed();
        assertEquals(0, served.connection().pendingBytes());
    }

    @Test
    @Remedy("In abort(), discard the pending bytes, close the socket and call closed().")
    default void abortEndsAConnectionWithPendingBytes() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            served.connection().send(ByteBuffer.allocate(TransportStopping.MORE_THAN_SOCKETS_HOLD));
            served.connection().abort();
            return ServedConnection.Script.TAKE_ALL.received(served, bytes);
        });
        LoopbackClient client = listen(pipeline).connect();
        client.send("?");
        ServedConnection served = pipeline.next();
        client.close();
        served.awaitClosed();
        assertEquals(0, served.connection().pendingBytes());
    }

    @Test
    @Remedy("After close(), write the pending bytes before you close the socket, and ignore send().")
    default void writesWhatWasSentBeforeClose() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            served.connection().send(ByteBuffer.allocate(TransportStopping.MORE_THAN_SOCKETS_HOLD));
            served.connection().close();
            served.connection().send(ServedConnection.text("too late"));
            return ServedConnection.Script.TAKE_ALL.received(served, bytes);
        });
        LoopbackClient client = listen(pipeline).connect();
        client.send("?");
        assertEquals(TransportStopping.MORE_THAN_SOCKETS_HOLD, client.readToEnd().length);
        client.close();
        pipeline.next().awaitClosed();
    }

    @Test
    @Remedy("Make close() thread-safe and repeatable, and queue it behind the earlier calls of send().")
    default void anotherThreadMaySendAndClose() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.TAKE_ALL);
        TransportBench.Listening listening = listen(pipeline);
        for (int i = 0; i < 50; i++) {
            LoopbackClient client = listening.connect();
            Connection connection = pipeline.next().connection();
            connection.send(ServedConnection.text("last words"));
            connection.close();
            connection.close();
            assertEquals("last words", new String(client.readToEnd(), java.nio.charset.StandardCharsets.ISO_8859_1));
        }
    }

    @Test
    @Remedy("After close(), shut down the output and discard the input. Unread input would reset the connection.")
    default void unreadBytesDoNotCostTheClientItsLastReply() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            served.note("stopped");
            return false;
        });
        TransportBench.Listening listening = listen(pipeline);
        for (int i = 0; i < 20; i++) {
            LoopbackClient client = listening.connect();
            ServedConnection served = pipeline.next();
            client.send(new byte[100_000]);
            client.send(new byte[100_000]);
            served.awaitNote("stopped");
            served.connection().send(ByteBuffer.allocate(100_000));
            served.connection().close();
            assertEquals(100_000, client.readToEnd().length);
            client.close();
            served.awaitClosed();
        }
    }

    @Test
    @Remedy("Do not call received() after close(), even after resumeReading().")
    default void deliversNothingAfterClose() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            served.note(ServedConnection.take(bytes, 1));
            served.connection().close();
            return true;
        });
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();
        client.send("abc");
        served.awaitNote("a");
        client.readToEnd();
        try {
            client.send("def");
        } catch (IOException closedAlready) {
            // The transport has already closed the connection, which the contract also allows.
            client.close();
        }
        served.connection().resumeReading();
        client.close();
        served.awaitClosed();
        served.assertNoNote();
    }

    @Test
    @Remedy("After close(), wait for the client for a limited time, and then close the socket.")
    default void cutsOffAClientThatNeitherReadsNorCloses() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.TAKE_ALL);
        TransportBench.Listening listening = listen(pipeline);
        LoopbackClient silent = listening.connect();
        ServedConnection served = pipeline.next();
        served.connection().close();
        served.awaitClosed();
        LoopbackClient stuck = listening.connect();
        ServedConnection stuckServed = pipeline.next();
        stuckServed.connection().send(ByteBuffer.allocate(TransportStopping.MORE_THAN_SOCKETS_HOLD));
        stuckServed.connection().close();
        stuckServed.awaitClosed();
        stuck.close();
        silent.close();
    }

    @Test
    @Remedy("At the end of the stream, call batchEnded() and write its output before you close the connection.")
    default void answersAClientThatHasFinishedItsSide() throws Exception {
        List<ServedConnection> due = new ArrayList<>();
        ScriptedPipeline pipeline = new ScriptedPipeline(
                (served, bytes) -> {
                    due.add(served);
                    return ServedConnection.Script.TAKE_ALL.received(served, bytes);
                },
                () -> {
                    due.forEach(served -> served.connection().send(ServedConnection.text("imok")));
                    due.clear();
                });
        TransportBench.Listening listening = listen(pipeline);
        for (int i = 0; i < 100; i++) {
            LoopbackClient client = listening.connect();
            client.send("ruok");
            client.finish();
            assertEquals("imok", new String(client.readToEnd(), java.nio.charset.StandardCharsets.ISO_8859_1));
            client.close();
            pipeline.next().awaitClosed();
        }
    }

    @Test
    @Remedy("While reading is stopped, keep the connection open and writable, even at the end of the stream.")
    default void answersLaterWhileReadingIsStopped() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            served.note(ServedConnection.take(bytes, 1));
            return false;
        });
        TransportBench.Listening listening = listen(pipeline);
        LoopbackClient client = listening.connect();
        client.send("dump");
        client.finish();
        ServedConnection served = pipeline.next();
        served.awaitNote("d");
        served.assertNoNote();
        assertEquals(false, served.isClosed());
        // The client reads slowly, so the operating system cannot accept everything at once.
        served.connection().send(ByteBuffer.allocate(TransportStopping.MORE_THAN_SOCKETS_HOLD));
        served.assertNoNote();
        client.skip(TransportStopping.MORE_THAN_SOCKETS_HOLD);
        served.connection().resumeReading();
        served.awaitNote("u");
        served.connection().close();
        assertEquals(0, client.readToEnd().length);
        served.awaitClosed();
    }

    @Test
    @Remedy("Deliver all buffered input before you act on the end of the stream.")
    default void losesNothingThatWasSentBeforeTheClientFinished() throws Exception {
        // This fits in the receive buffer, so the end of the stream arrives while reading is paused.
        int total = 40_000;
        AtomicInteger taken = new AtomicInteger();
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            boolean first = taken.get() == 0;
            int count = first ? 1 : bytes.remaining();
            bytes.position(bytes.position() + count);
            if (taken.addAndGet(count) == total || first) {
                served.note(first ? "stopped" : "all");
            }
            return !first;
        });
        LoopbackClient client = listen(pipeline).connect();
        client.send("x");
        ServedConnection served = pipeline.next();
        served.awaitNote("stopped");
        client.send(new byte[total - 1]);
        client.finish();
        served.assertNoNote();
        served.connection().resumeReading();
        served.awaitNote("all");
        served.awaitClosed();
        assertEquals(total, taken.get());
    }

    @Test
    @Remedy("After resumeReading(), deliver the unconsumed bytes, and then act on the end of the stream.")
    default void resumingAfterTheClientHasFinishedDeliversTheRestAndCloses() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            served.note(ServedConnection.take(bytes, 1));
            return bytes.remaining() == 0;
        });
        LoopbackClient client = listen(pipeline).connect();
        client.send("abc");
        client.finish();
        ServedConnection served = pipeline.next();
        served.awaitNote("a");
        served.connection().resumeReading();
        served.awaitNote("b");
        served.connection().resumeReading();
        served.awaitNote("c");
        served.awaitClosed();
    }

    @Test
    @Remedy("Catch an exception from received(), and close only that connection.")
    default void aFailingReceiverLosesItsConnectionOnly() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            if (bytes.get(bytes.position()) == '!') {
                throw new IllegalStateException("a receiver that fails, on purpose");
            }
            return ServedConnection.Script.ECHO.received(served, bytes);
        });
        TransportBench.Listening listening = listen(pipeline);
        LoopbackClient good = listening.connect();
        LoopbackClient bad = listening.connect();
        good.send("a");
        assertEquals("a", good.readText(1));
        bad.send("b");
        assertEquals("b", bad.readText(1));
        bad.send("!");
        bad.awaitEnd();
        good.send("c");
        assertEquals("c", good.readText(1));
    }

    @Test
    @Remedy("Catch an exception from opened(), close that connection, and continue to accept others.")
    default void aFailingHandlerLosesTheConnectionOnly() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.ECHO);
        ConnectionHandler failsFirst = new ConnectionHandler() {
            private boolean failed;

            @Override
            public ByteReceiver opened(Connection connection) {
                if (!failed) {
                    failed = true;
                    throw new IllegalStateException("a handler that fails, on purpose");
                }
                return pipeline.opened(connection);
            }

            @Override
            public void batchEnded() {
                pipeline.batchEnded();
            }
        };
        Transport transport = bench().transport(provider());
        java.net.InetSocketAddress address = transport.start(TransportBench.anyPort(), -1, failsFirst);
        LoopbackClient bad = bench().connect(address);
        bad.awaitEnd();
        LoopbackClient good = bench().connect(address);
        good.send("x");
        assertEquals("x", good.readText(1));
    }

    @Test
    @Remedy("In the transport's close(), stop listening, write the pending bytes, and close all connections.")
    default void closingTheTransportWritesWhatWasSentAndClosesAll() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.TAKE_ALL);
        TransportBench.Listening listening = listen(pipeline);
        LoopbackClient reading = listening.connect();
        ServedConnection served = pipeline.next();
        LoopbackClient idle = listening.connect();
        ServedConnection servedIdle = pipeline.next();
        Thread closer;
        served.connection().send(ByteBuffer.allocate(3_000_000));
        closer = TransportReceiving.inBackground(listening.transport()::close);
        assertEquals(3_000_000, reading.readToEnd().length);
        assertEquals(0, idle.readToEnd().length);
        closer.join(TransportBench.PATIENCE_MILLIS);
        assertTrue(served.isClosed() && servedIdle.isClosed(), "close() returned before all connections were closed");
        assertThrows(IOException.class, listening::connect);
        listening.transport().close();
    }

    @Test
    @Remedy("In the transport's close(), abort the connections that remain after a time limit.")
    default void closingTheTransportDoesNotWaitForeverForAClientThatDoesNotRead() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.TAKE_ALL);
        TransportBench.Listening listening = listen(pipeline);
        listening.connect();
        ServedConnection served = pipeline.next();
        served.connection().send(ByteBuffer.allocate(TransportStopping.MORE_THAN_SOCKETS_HOLD));
        Thread closer = TransportReceiving.inBackground(listening.transport()::close);
        closer.join(TransportBench.PATIENCE_MILLIS);
        assertEquals(false, closer.isAlive());
        assertTrue(served.isClosed());
    }

    @Test
    @Remedy("Let the transport's close() work before start() and twice, and drop later tasks.")
    default void aTransportThatNeverStartedCanBeClosed() {
        Transport transport = bench().transport(provider());
        transport.close();
        transport.close();
        transport.execute(() -> {
            throw new IllegalStateException("A task ran after close()");
        });
    }

    @Test
    @Remedy("Remove a closed connection from all collections, timers and selection keys.")
    default void forgetsClosedConnections() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.ECHO);
        TransportBench.Listening listening = listen(pipeline);
        ReferenceQueue<Connection> collected = new ReferenceQueue<>();
        List<Reference<Connection>> references = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            LoopbackClient client = listening.connect();
            client.send("x");
            assertEquals("x", client.readText(1));
            client.close();
            ServedConnection served = pipeline.next();
            served.awaitClosed();
            references.add(new WeakReference<>(served.connection(), collected));
        }
        pipeline.forget();
        // A reused buffer may still reference the last one or two connections; a leak retains all of them.
        for (int i = 0; i < references.size() - 2; i++) {
            Reference<? extends Connection> gone = null;
            for (int attempt = 0; attempt < 50 && gone == null; attempt++) {
                System.gc();
                gone = collected.remove(100);
            }
            assertNotNull(gone, "A closed connection is still held");
        }
    }
}
