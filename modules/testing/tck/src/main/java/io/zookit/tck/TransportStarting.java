package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.PluginKind;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests for binding, accepting connections and running tasks. */
interface TransportStarting extends TransportRules {
    @Test
    @Remedy("Return lowercase letters, digits and dashes from id(), and do not override kind().")
    default void isATransportWithAnId() {
        assertEquals(PluginKind.TRANSPORT, provider().kind());
        assertTrue(provider().id().matches("[a-z0-9-]+"), provider().id());
    }

    @Test
    @Remedy("In start(), return the address that the socket is bound to, and accept connections there.")
    default void bindsAnyFreePortAndSaysWhich() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.ECHO);
        TransportBench.Listening listening = listen(pipeline);
        assertTrue(!bench().isPlainTcp() || listening.address().getPort() != 0, "the port that was chosen");
        LoopbackClient client = listening.connect();
        client.send("hello");
        assertEquals("hello", client.readText(5));
    }

    @Test
    @Remedy("Return the socket's remote and local addresses from peer(), and no certificates without TLS.")
    default void knowsBothEndsOfAConnection() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.ECHO);
        TransportBench.Listening listening = listen(pipeline);
        LoopbackClient client = listening.connect();
        PeerFacts peer = pipeline.next().connection().peer();
        client.assertIsAt(peer.remoteAddress());
        assertEquals(listening.address(), peer.localAddress());
        assertEquals(List.of(), peer.certificates());
    }

    @Test
    @Remedy("In peer(), convert an IPv4-mapped address to an Inet4Address.")
    default void showsAnIpv4ClientOfTheWildcardAddressAsIpv4() throws Exception {
        bench().assumePlainTcp();
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.ECHO);
        Transport transport = bench().transport(provider());
        int port = transport.start(new InetSocketAddress(0), 16, pipeline).getPort();
        bench().connect(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port));
        InetAddress seen = pipeline.next().connection().peer().remoteAddress().getAddress();
        assertTrue(seen instanceof Inet4Address, () -> "Addresses are compared with ACLs, but this is " + seen);
    }

    @Test
    @Remedy("Throw a TransportException with the address and the words \"in use\", and allow another start().")
    default void saysWhichAddressIsInUseAndMayBeTriedAgain() throws Exception {
        bench().assumePlainTcp();
        TransportBench.Listening first = listen(new ScriptedPipeline(ServedConnection.Script.ECHO));
        Transport second = bench().transport(provider());
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.ECHO);
        TransportException failure =
                assertThrows(TransportException.class, () -> second.start(first.address(), -1, pipeline));
        String message = String.valueOf(failure.getMessage());
        assertTrue(message.contains("127.0.0.1:" + first.address().getPort()), message);
        assertTrue(message.contains("in use"), message);

        TransportBench.Listening again = bench().listen(second, pipeline);
        LoopbackClient client = again.connect();
        client.send("x");
        assertEquals("x", client.readText(1));
    }

    @Test
    @Remedy("If start() cannot bind, throw a TransportException that names the address.")
    default void saysWhichAddressIsNotOfThisMachine() throws Exception {
        bench().assumePlainTcp();
        Transport transport = bench().transport(provider());
        // This address is reserved for documentation, so no machine has it.
        InetAddress nobodys = InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, 1});
        InetSocketAddress foreign = new InetSocketAddress(nobodys, 0);
        TransportException failure = assertThrows(
                TransportException.class,
                () -> transport.start(foreign, -1, new ScriptedPipeline(ServedConnection.Script.ECHO)));
        assertTrue(String.valueOf(failure.getMessage()).contains("192.0.2.1"), failure.getMessage());
    }

    @Test
    @Remedy("In start(), throw a TransportException that names an unresolved host.")
    default void saysWhichHostNameIsUnknown() {
        bench().assumePlainTcp();
        Transport transport = bench().transport(provider());
        InetSocketAddress unknown = InetSocketAddress.createUnresolved("no-such-host.invalid", 0);
        TransportException failure = assertThrows(
                TransportException.class,
                () -> transport.start(unknown, -1, new ScriptedPipeline(ServedConnection.Script.ECHO)));
        assertTrue(String.valueOf(failure.getMessage()).contains("no-such-host.invalid"), failure.getMessage());
    }

    /**
     * Checks that a transport refuses to start TLS and still serves plaintext clients. TLS must fail for every
     * transport here, because the default settings provide no keys.
     */
    @Test
    @Remedy("Without keys, throw from prepareSecure() and startSecure(), and still allow start().")
    default void saysThatItCannotServeByTlsAndServesTheOthers() throws Exception {
        Transport transport = bench().transport(provider());
        assertThrows(RuntimeException.class, transport::prepareSecure);
        ScriptedPipeline pipeline = new ScriptedPipeline(ServedConnection.Script.ECHO);
        assertThrows(RuntimeException.class, () -> transport.startSecure(TransportBench.anyPort(), -1, pipeline));
        LoopbackClient client = bench().listen(transport, pipeline).connect();
        client.send("x");
        assertEquals("x", client.readText(1));
    }

    @Test
    @Remedy("Throw IllegalStateException from a second start().")
    default void listensOnce() {
        TransportBench.Listening listening = listen(new ScriptedPipeline(ServedConnection.Script.ECHO));
        assertThrows(
                IllegalStateException.class,
                () -> listening
                        .transport()
                        .start(TransportBench.anyPort(), -1, new ScriptedPipeline(ServedConnection.Script.ECHO)));
    }

    @Test
    @Remedy("Share no threads or static state between instances.")
    default void twoTransportsServeSideBySide() throws Exception {
        bench().assumePlainTcp();
        TransportBench.Listening one = listen(new ScriptedPipeline((served, bytes) -> {
            served.connection().send(ServedConnection.text("one"));
            return ServedConnection.Script.TAKE_ALL.received(served, bytes);
        }));
        TransportBench.Listening two = listen(new ScriptedPipeline((served, bytes) -> {
            served.connection().send(ServedConnection.text("two"));
            return ServedConnection.Script.TAKE_ALL.received(served, bytes);
        }));
        LoopbackClient ofOne = one.connect();
        LoopbackClient ofTwo = two.connect();
        ofOne.send("?");
        ofTwo.send("?");
        assertEquals("one", ofOne.readText(3));
        assertEquals("two", ofTwo.readText(3));
        one.transport().close();
        ofTwo.send("?");
        assertEquals("two", ofTwo.readText(3));
    }

    @Test
    @Remedy("Run the tasks of execute() in order on one thread of the transport, also before start().")
    default void runsTasksInOrderOnOneThreadBeforeAndAfterStart() throws Exception {
        Transport transport = bench().transport(provider());
        BlockingQueue<Thread> ran = new LinkedBlockingQueue<>();
        BlockingQueue<Integer> order = new LinkedBlockingQueue<>();
        for (int i = 0; i < 100; i++) {
            int number = i;
            if (number == 50) {
                bench().listen(transport, new ScriptedPipeline(ServedConnection.Script.ECHO));
            }
            transport.execute(() -> {
                ran.add(Thread.currentThread());
                order.add(number);
            });
        }
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            Thread thread = ran.poll(TransportBench.PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
            threads.add(thread == null ? Thread.currentThread() : thread);
            assertEquals(i, order.poll(TransportBench.PATIENCE_MILLIS, TimeUnit.MILLISECONDS));
        }
        assertEquals(1, threads.stream().distinct().count());
        assertNotEquals(Thread.currentThread(), threads.get(0));
    }

    @Test
    @Remedy("After close(), let execute() drop the task without throwing.")
    default void dropsTasksOnceClosed() throws Exception {
        TransportBench.Listening listening = listen(new ScriptedPipeline(ServedConnection.Script.ECHO));
        listening.transport().close();
        BlockingQueue<String> ran = new LinkedBlockingQueue<>();
        listening.transport().execute(() -> ran.add("ran"));
        assertEquals(0, ran.size());
    }

    @Test
    @Remedy("Catch and log an exception from a task of execute().")
    default void aFailingTaskHarmsNobodyElse() throws Exception {
        TransportBench.Listening listening = listen(new ScriptedPipeline(ServedConnection.Script.ECHO));
        listening.transport().execute(() -> {
            throw new IllegalStateException("a task that fails, on purpose");
        });
        LoopbackClient client = listening.connect();
        client.send("x");
        assertEquals("x", client.readText(1));
    }
}
