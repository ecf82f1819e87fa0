package io.zookit.pipeline.stage.accept;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.jobs.JobRunner;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.thread.ThreadWorkers;
import io.zookit.pipeline.thread.Workers;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** Which ports are opened, according to the configuration and later the membership. */
class ClientPortTest {
    private static final Optional<InetSocketAddress> PLAIN = Optional.of(at(2181));
    private static final Optional<InetSocketAddress> SECURE = Optional.of(at(2281));

    private final Opened transport = new Opened();
    private final List<Thread> movers = new ArrayList<>();
    private final ClientPort port = new ClientPort(transport, new ThreadWorkers(role -> work -> {
        Thread thread = new Thread(work);
        movers.add(thread);
        return thread;
    }));

    private static InetSocketAddress at(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private void start(Optional<InetSocketAddress> plain, Optional<InetSocketAddress> secure) {
        port.start(new ClientAddresses(plain, secure, -1), transport);
    }

    @Test
    void bothPortsOfTheConfigurationAreOpened() {
        start(PLAIN, SECURE);
        assertEquals(List.of("plain 2181", "secure 2281"), List.copyOf(transport.calls));
        assertEquals(PLAIN.get(), port.bound());
        assertEquals(SECURE, port.secure());
    }

    @Test
    void aTlsOnlyPortIsTheClientAddress() {
        start(Optional.empty(), SECURE);
        assertEquals(List.of("secure 2281"), List.copyOf(transport.calls));
        assertEquals(SECURE.get(), port.bound());
    }

    @Test
    void membershipOpensNoPlaintextPortOnAServerWithTlsOnly() throws Exception {
        port.moveTo("127.0.0.1:2181");
        start(Optional.empty(), SECURE);
        port.moveTo("127.0.0.1:2182");
        for (Thread mover : movers) {
            mover.join();
        }
        assertEquals(List.of("secure 2281"), List.copyOf(transport.calls));
        assertEquals(SECURE.get(), port.bound());
    }

    @Test
    void aServerLineThatNamesTheSecurePortOpensNoPlaintextPort() throws Exception {
        port.moveTo("127.0.0.1:2281");
        start(Optional.empty(), SECURE);
        port.moveTo("0.0.0.0:2281");
        for (Thread mover : movers) {
            mover.join();
        }
        assertEquals(List.of("secure 2281"), List.copyOf(transport.calls));
    }

    @Test
    void aMemberWithoutAPortOpensOneOnlyWhenTheMembershipNamesIt() throws Exception {
        start(Optional.empty(), Optional.empty());
        assertEquals(List.of(), List.copyOf(transport.calls));
        port.moveTo("127.0.0.1:2182");
        for (Thread mover : movers) {
            mover.join();
        }
        assertEquals(List.of("plain 2182"), List.copyOf(transport.calls));
        assertEquals(at(2182), port.bound());
    }

    @Test
    void membershipReceivedBeforeStartupDeterminesThePort() {
        port.moveTo("127.0.0.1:2182");
        start(PLAIN, Optional.empty());
        assertEquals(List.of("plain 2182"), List.copyOf(transport.calls));
    }

    @Test
    void aPortThatIsInUseIsTriedAgainUntilItIsFree() {
        Stepped workers = new Stepped();
        Movable busy = new Movable();
        ClientPort moving = new ClientPort(busy, workers);
        moving.start(new ClientAddresses(PLAIN, Optional.empty(), -1), busy);
        moving.moveTo("127.0.0.1:2182");
        for (int attempt = 1; attempt <= 2; attempt++) {
            long rest = workers.jobs.get(0).work();
            assertTrue(rest > 0 && rest < JobRunner.UNTIL_WOKEN, () -> "the next try comes after " + rest + " ms");
            assertEquals(PLAIN.get(), moving.bound());
        }
        busy.free = true;
        assertEquals(0, workers.jobs.get(0).work());
        assertEquals(at(2182), moving.bound());
        assertEquals(JobRunner.OVER, workers.jobs.get(0).work());
        assertEquals(1, workers.jobs.size());
    }

    /** The address may be assigned to this machine after the membership has changed. */
    @Test
    void anotherHostWithTheSamePortIsRetriedWithBackoff() {
        Stepped workers = new Stepped();
        Movable absent = new Movable();
        ClientPort moving = new ClientPort(absent, workers);
        moving.start(new ClientAddresses(PLAIN, Optional.empty(), -1), absent);
        moving.moveTo("127.0.0.2:2181");
        List<Long> pauses = new ArrayList<>();
        for (int attempt = 0; attempt < 6; attempt++) {
            pauses.add(workers.jobs.get(0).work());
        }
        assertEquals(List.of(5_000L, 10_000L, 20_000L, 40_000L, 60_000L, 60_000L), pauses);
        assertEquals(PLAIN.get(), moving.bound());
        absent.free = true;
        assertEquals(0, workers.jobs.get(0).work());
        assertEquals(new InetSocketAddress("127.0.0.2", 2181), moving.bound());
        assertEquals(JobRunner.OVER, workers.jobs.get(0).work());
    }

    @Test
    void portRemovedFromTheMembershipIsNotRetried() {
        Stepped workers = new Stepped();
        Movable busy = new Movable();
        ClientPort moving = new ClientPort(busy, workers);
        moving.start(new ClientAddresses(PLAIN, Optional.empty(), -1), busy);
        moving.moveTo("127.0.0.1:2182");
        assertTrue(workers.jobs.get(0).work() > 0);
        busy.free = true;
        moving.moveTo("127.0.0.1:2183");
        assertEquals(1, workers.woken);
        assertEquals(0, workers.jobs.get(0).work());
        assertEquals(List.of("moves to 2182", "moves to 2183"), busy.moves);
        assertEquals(JobRunner.OVER, workers.jobs.get(0).work());
    }

    @Test
    void transportThatCannotRebindIsTriedOnce() {
        Stepped workers = new Stepped();
        ClientPort staying = new ClientPort(transport, workers);
        staying.start(new ClientAddresses(PLAIN, Optional.empty(), -1), transport);
        staying.moveTo("127.0.0.1:2182");
        assertEquals(0, workers.jobs.get(0).work());
        assertEquals(JobRunner.OVER, workers.jobs.get(0).work());
        assertEquals(PLAIN.get(), staying.bound());
    }

    /** The consensus triggers the move, and must not fail because of it. */
    @Test
    void withoutAThreadThePortMovesWhenTheMembersChangeAgain() {
        Stepped workers = new Stepped();
        workers.hasThreads = false;
        ClientPort staying = new ClientPort(transport, workers);
        staying.start(new ClientAddresses(PLAIN, Optional.empty(), -1), transport);
        staying.moveTo("127.0.0.1:2182");
        assertEquals(List.of(), workers.jobs);
        workers.hasThreads = true;
        staying.moveTo("127.0.0.1:2183");
        assertEquals(1, workers.jobs.size());
    }

    /** Lets the test run each job. */
    private static final class Stepped implements Workers {
        private final List<Job> jobs = new ArrayList<>();
        private boolean hasThreads = true;
        private int woken;

        @Override
        public Handle begin(String role, Job job) {
            if (!hasThreads) {
                throw new OutOfMemoryError("unable to create native thread, as a test wants it");
            }
            jobs.add(job);
            return new Handle() {
                @Override
                public void wake() {
                    woken++;
                }

                @Override
                public void join() {}
            };
        }

        @Override
        public <T> RingReader read(
                String role, RingBuffer<T> ring, EventHandler<T> handler, ExceptionHandler<T> failed) {
            throw new IllegalStateException("a port reads no ring");
        }

        @Override
        public void pause() {}
    }

    /** Moves to a new address once the test marks it as free. */
    private static final class Movable extends Opened {
        private final List<String> moves = new ArrayList<>();
        private boolean free;

        @Override
        public InetSocketAddress listenAt(InetSocketAddress address) {
            moves.add("moves to " + address.getPort());
            if (!free) {
                throw new TransportException(address + " is in use", new BindException("Address already in use"));
            }
            return address;
        }
    }

    /** Records the requests, and opens nothing. */
    private static class Opened implements Transport, ConnectionHandler {
        private final Queue<String> calls = new ConcurrentLinkedQueue<>();

        @Override
        public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
            calls.add("plain " + address.getPort());
            return address;
        }

        @Override
        public InetSocketAddress startSecure(InetSocketAddress address, int backlog, ConnectionHandler handler) {
            calls.add("secure " + address.getPort());
            return address;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public ByteReceiver opened(Connection connection) {
            throw new IllegalStateException("nothing listens");
        }

        @Override
        public void batchEnded() {}

        @Override
        public void close() {}
    }
}
