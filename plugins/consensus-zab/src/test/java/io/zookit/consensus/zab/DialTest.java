package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.consensus.zab.Sockets.Target;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DialTest {
    private static final int LONG_MILLIS = 50_000;

    private final PeerThreads threads = new PeerThreads(role -> work -> new Thread(work, role));

    private final PeerResolver resolver = new PeerResolver(InetAddress::getByName, List::of);

    /** Each attempt is queued here, and waits until the test supplies its outcome. */
    private final BlockingQueue<Attempt> attempts = new LinkedBlockingQueue<>();

    private record Attempt(int port, SynchronousQueue<Object> outcome) {
        void ends(Object with) throws InterruptedException {
            outcome.put(with);
        }
    }

    private final PeerSockets sockets = new PeerSockets() {
        @Override
        public ServerSocket listen(InetSocketAddress address) {
            throw new UnsupportedOperationException("nothing listens here");
        }

        @Override
        public Socket dial(InetSocketAddress address, int timeoutMillis) throws IOException {
            Attempt attempt = new Attempt(address.getPort(), new SynchronousQueue<>());
            attempts.add(attempt);
            try {
                Object outcome = attempt.outcome().take();
                if (outcome instanceof IOException failure) {
                    throw failure;
                }
                return (Socket) outcome;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    };

    private Dial dial(int timeoutMillis, int... ports) {
        List<Target> targets = new ArrayList<>();
        for (int port : ports) {
            targets.add(new Target("127.0.0.1", port));
        }
        return new Dial(sockets, resolver, threads, ServerClock.system(), "dial", targets, timeoutMillis);
    }

    private BlockingQueue<Object> opened(Dial dial) {
        BlockingQueue<Object> opened = new LinkedBlockingQueue<>();
        threads.start("test", () -> {
            try {
                opened.add(dial.open());
            } catch (IOException e) {
                opened.add(e);
            }
        });
        return opened;
    }

    @Test
    void anAttemptThatHangsDoesNotDelayTheNextOne() throws Exception {
        Dial dial = dial(LONG_MILLIS, 1);
        BlockingQueue<Object> opened = opened(dial);
        Attempt first = attempts.take();
        dial.retryNow();
        Socket link = new Socket();
        attempts.take().ends(link);
        assertEquals(link, opened.take());

        try (Socket late = new Socket()) {
            first.ends(late);
            Waiting.until(late::isClosed, () -> "a link that comes too late is closed");
        }
        link.close();
    }

    @Test
    void addressesTakeTurns() throws Exception {
        BlockingQueue<Object> opened = opened(dial(LONG_MILLIS, 1, 2));
        Attempt hanging = attempts.take();
        assertEquals(1, hanging.port());
        Attempt second = attempts.take();
        assertEquals(2, second.port());
        try (Socket link = new Socket()) {
            second.ends(link);
            assertEquals(link, opened.take());
        }
        hanging.ends(new ConnectException("late"));
    }

    @Test
    void failsImmediatelyWhenAllAddressesRefuse() throws Exception {
        BlockingQueue<Object> opened = opened(dial(LONG_MILLIS, 1, 2));
        attempts.take().ends(new ConnectException("refused"));
        Attempt second = attempts.take();
        assertEquals(2, second.port());
        ConnectException last = new ConnectException("refused as well");
        second.ends(last);
        assertEquals(last, opened.take());
    }

    @Test
    void anAttemptWithoutAThreadHasFailed() {
        PeerThreads none = new PeerThreads(role -> work -> new UnstartableThread());
        List<Target> one = List.of(new Target("127.0.0.1", 1));
        Dial dial = new Dial(sockets, resolver, none, ServerClock.system(), "dial", one, LONG_MILLIS);
        IOException failure = assertThrows(IOException.class, dial::open);
        assertTrue(String.valueOf(failure.getMessage()).contains("native thread"), failure::toString);
    }

    @Test
    void aDialTimesOut() {
        assertThrows(IOException.class, dial(1, 1)::open);
    }

    @Test
    void aCancelledDialEnds() throws Exception {
        Dial dial = dial(LONG_MILLIS, 1);
        BlockingQueue<Object> opened = opened(dial);
        Attempt hanging = attempts.take();
        dial.close();
        assertTrue(opened.take() instanceof IOException);
        hanging.ends(new ConnectException("late"));
        threads.join();
    }
}
