package io.zookit.http;

import static io.zookit.http.RawHttp.ANY;
import static io.zookit.http.RawHttp.exchange;
import static io.zookit.http.RawHttp.get;
import static io.zookit.http.RawHttp.receive;
import static io.zookit.http.RawHttp.send;
import static io.zookit.http.RawHttp.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Limits, deadlines and overload. Time passes only when a test advances the clock. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HttpPortTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ServerClock clock = new ServerClock() {
        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public long monotonicNanos() {
            return nanos.get();
        }
    };
    private final Semaphore started = new Semaphore(0);
    private final Semaphore aborted = new Semaphore(0);
    private final CountDownLatch release = new CountDownLatch(1);
    private final List<Socket> clients = new ArrayList<>();
    private final HttpPort port;

    HttpPortTest() throws IOException {
        port = RawHttp.open(clock, this::handle);
    }

    @AfterEach
    void closeAll() throws IOException {
        port.close();
        for (Socket client : clients) {
            client.close();
        }
    }

    private HttpAnswer handle(HttpRequest request) {
        if (request.path().equals("/endless")) {
            return HttpAnswer.of(200, "text/plain", new EndlessBody());
        }
        if (request.parameters().containsKey("block")) {
            started.release();
            try {
                release.await();
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
        }
        return HttpAnswer.text(200, "done");
    }

    private final class EndlessBody implements HttpBody {
        @Override
        public long length() {
            return Long.MAX_VALUE;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            started.release();
            try {
                while (true) {
                    out.write(new byte[1 << 16]);
                }
            } finally {
                aborted.release();
            }
        }
    }

    private void advance(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private List<Socket> connect(int count, String request) throws IOException {
        List<Socket> added = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Socket client = RawHttp.connect(port);
            clients.add(client);
            added.add(client);
            send(client, request);
        }
        return added;
    }

    /** Connections are registered in order, so all earlier ones have their deadline when this returns. */
    private void assertAlive() throws IOException {
        assertEquals(200, status(exchange(port, get("/livez"))));
    }

    private static void assertClosed(Socket socket) {
        int next;
        try {
            next = socket.getInputStream().read();
        } catch (IOException reset) {
            next = -1;
        }
        assertEquals(-1, next);
    }

    @Test
    void overloadGets503AndProbesAreStillServed() throws Exception {
        List<Socket> running = connect(HandlerPools.THREADS, get("/?block"));
        started.acquire(HandlerPools.THREADS);
        List<Socket> burst = connect(HandlerPools.QUEUED_MAX + 30, get("/"));
        // The queue is full once the excess has been rejected.
        int rejected = 0;
        while (rejected < 30) {
            assertAlive();
            rejected = 0;
            for (Socket client : burst) {
                rejected += client.getInputStream().available() > 0 ? 1 : 0;
            }
        }
        String response = exchange(port, get("/"));
        assertTrue(status(response) == 503 && response.contains("\r\nRetry-After: 1\r\n"), response);
        assertEquals(200, status(exchange(port, get("/readyz"))));
        release.countDown();
        int served = 0;
        for (Socket client : burst) {
            served += status(receive(client)) == 200 ? 1 : 0;
        }
        assertEquals(HandlerPools.QUEUED_MAX, served);
        for (Socket client : running) {
            assertEquals(200, status(receive(client)));
        }
    }

    @Test
    void aQueuedRequestTimesOutButARunningHandlerDoesNot() throws Exception {
        List<Socket> running = connect(HandlerPools.THREADS, get("/?block"));
        started.acquire(HandlerPools.THREADS);
        Socket queued = connect(1, get("/")).get(0);
        assertAlive();
        assertAlive();
        advance(TimeUnit.HOURS.toMillis(1));
        assertEquals(503, status(receive(queued)));
        release.countDown();
        assertEquals(200, status(receive(running.get(0))));
    }

    @Test
    void bulkRequestsWaitForEachOtherButNotForOthers() throws Exception {
        connect(HandlerPools.BULK_THREADS, get("/bulk?block"));
        started.acquire(HandlerPools.BULK_THREADS);
        Socket queued = connect(1, get("/bulk")).get(0);
        assertEquals(200, status(exchange(port, get("/"))));
        assertAlive();
        advance(HttpExchange.QUEUE_MILLIS);
        assertEquals(503, status(receive(queued)));
    }

    @Test
    void aBlockedReadinessCheckDoesNotDelayLiveness() throws Exception {
        connect(10, get("/readyz?block"));
        started.acquire();
        assertAlive();
    }

    @Test
    void slowReadersDoNotBlockProbesAndAreDisconnected() throws Exception {
        connect(HandlerPools.THREADS, get("/endless"));
        started.acquire(HandlerPools.THREADS);
        assertAlive();
        assertEquals(200, status(exchange(port, get("/readyz"))));
        // Each part that still fits into a socket buffer renews the deadline.
        do {
            advance(HttpExchange.TRANSFER_MILLIS);
        } while (!aborted.tryAcquire(HandlerPools.THREADS, 100, TimeUnit.MILLISECONDS));
        assertEquals(200, status(exchange(port, get("/"))));
    }

    @Test
    void anIncompleteRequestTimesOut() throws IOException {
        Socket slow = connect(1, "GET / HT").get(0);
        assertAlive();
        advance(RawHttp.REQUEST_MILLIS);
        assertClosed(slow);
    }

    @Test
    void theOldestIdleConnectionIsEvictedAtTheLimit() throws Exception {
        Socket running = connect(1, get("/?block")).get(0);
        started.acquire();
        Socket oldest = connect(1, "").get(0);
        assertAlive();
        advance(HttpExchange.EVICTION_GRACE_MILLIS);
        List<Socket> younger = connect(HttpConnections.connectionsMax(HttpConnections.descriptorsMax()) - 2, "");
        assertAlive();
        assertEquals(503, status(receive(oldest)));
        send(younger.get(0), get("/"));
        assertEquals(200, status(receive(younger.get(0))));
        release.countDown();
        assertEquals(200, status(receive(running)));
    }

    @Test
    void aLowDescriptorLimitLowersTheConnectionLimit() {
        assertEquals(64, HttpConnections.connectionsMax(1_024));
        assertEquals(512, HttpConnections.connectionsMax(1 << 20));
        assertEquals(512, HttpConnections.connectionsMax(-1));
    }

    @Test
    void closingThePortDisconnectsRunningRequests() throws Exception {
        Socket running = connect(1, get("/?block")).get(0);
        started.acquire();
        port.close();
        port.close();
        assertClosed(running);
        assertThrows(IOException.class, () -> exchange(port, get("/")));
    }

    private HttpPort open(InetSocketAddress address, ThreadFactory threads) throws IOException {
        return HttpPort.open(
                address,
                new HttpPort.Options(
                        TlsPolicy.plaintext(clock),
                        RawHttp.REQUEST_MILLIS,
                        this::handle,
                        path -> false,
                        clock,
                        threads));
    }

    @Test
    void thePortRecoversWhenThreadsCanStartAgain() throws IOException {
        AtomicBoolean exhausted = new AtomicBoolean();
        try (HttpPort other = open(ANY, task -> exhausted.get() ? noThread() : new Thread(task))) {
            exhausted.set(true);
            try (Socket noEventLoop = RawHttp.connect(other)) {
                assertClosed(noEventLoop);
            }
            exhausted.set(false);
            assertEquals(200, status(exchange(other, get("/livez"))));
            exhausted.set(true);
            assertEquals(503, status(exchange(other, get("/"))));
            exhausted.set(false);
            assertEquals(200, status(exchange(other, get("/"))));
        }
    }

    @Test
    void theAddressIsReleasedWhenTheAcceptorCannotStart() throws IOException {
        port.close();
        assertThrows(IOException.class, () -> open(port.address(), task -> new UnstartableThread()));
        try (HttpPort again = open(port.address(), Thread::new)) {
            assertEquals(port.address(), again.address());
        }
    }

    /** Fails in the factory, because the executors of newer JDKs do not call an overridden {@link Thread#start}. */
    private static Thread noThread() {
        throw new OutOfMemoryError("unable to create native thread (simulated)");
    }

    private static final class UnstartableThread extends Thread {
        @Override
        public synchronized void start() {
            throw new OutOfMemoryError("unable to create native thread (simulated)");
        }
    }

    @Test
    void anOccupiedOrUnknownAddressIsReported() {
        assertThrows(IOException.class, () -> open(port.address(), Thread::new));
        InetSocketAddress unknown = InetSocketAddress.createUnresolved("no-such-host.invalid", 0);
        IOException failure = assertThrows(IOException.class, () -> open(unknown, Thread::new));
        assertTrue(String.valueOf(failure.getMessage()).contains("no-such-host.invalid"));
    }
}
