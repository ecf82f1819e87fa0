package io.zookit.transport.netty;

import io.netty.handler.ssl.SslHandler;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tls.ConnectionFailures;
import io.zookit.tls.ServerTls;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** State shared by all accepted TLS connections: the key material and the {@link HandshakePool}. Thread-safe. */
final class Encryption {
    private static final Logger LOG = LoggerFactory.getLogger(Encryption.class);

    /** Pool size if handshakes can block on a CA's revocation servers or on DNS. */
    private static final int WAITING_THREADS = 16;

    private final ServerTls tls;
    private final int firstByteMillis;
    private final int handshakesMax;
    private final ConnectionFailures failures = new ConnectionFailures(System::nanoTime);
    private final AtomicInteger handshakes = new AtomicInteger();
    private final LongAdder failed = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final HandshakePool pool;

    /**
     * Creates the shared state.
     *
     * @param firstByteMillis how long a client may take to send its first byte
     * @param handshakesMax the maximum number of concurrent handshakes, or 0 for no limit
     * @param factory creates the handshake threads
     */
    Encryption(ServerTls tls, int firstByteMillis, int handshakesMax, ThreadFactory factory) {
        this.handshakesMax = handshakesMax == 0 ? Integer.MAX_VALUE : handshakesMax;
        this.tls = tls;
        this.firstByteMillis = firstByteMillis;
        int count = tls.mayBlockOnRemoteServers() ? WAITING_THREADS : HandshakePool.defaultThreads();
        this.pool = new HandshakePool(count, factory, System::nanoTime);
    }

    int firstByteMillis() {
        return firstByteMillis;
    }

    ConnectionFailures failures() {
        return failures;
    }

    /** Reserves a slot for a handshake, and returns false if the limit on concurrent handshakes is reached. */
    boolean tryBeginHandshake() {
        if (handshakes.getAndUpdate(count -> count < handshakesMax ? count + 1 : count) < handshakesMax) {
            return true;
        }
        rejected.increment();
        return false;
    }

    /**
     * Creates Netty's TLS handler for a new connection. The handler releases the slot reserved by
     * {@link #tryBeginHandshake} when the handshake ends.
     *
     * @param tasks runs the slow handshake tasks
     */
    SslHandler handler(PeerFacts peer, Executor tasks) {
        SslHandler handler = new SslHandler(tls.engine(peer.remoteAddress()), tasks);
        // The request pipeline applies one timeout to everything that precedes a session, including the handshake.
        handler.setHandshakeTimeoutMillis(0);
        var unused = handler.handshakeFuture().addListener(ended -> {
            handshakes.decrementAndGet();
            if (!ended.isSuccess()) {
                failed.increment();
            }
        });
        return handler;
    }

    /** Returns the number of handshakes in progress. */
    int handshakes() {
        return handshakes.get();
    }

    /** Returns the number of failed handshakes. */
    long failedHandshakes() {
        return failed.sum();
    }

    /** Returns the number of connections that were closed because too many handshakes were in progress. */
    long rejectedHandshakes() {
        return rejected.sum();
    }

    /** Returns the number of days until the server certificate is due for renewal. */
    double renewalDays() {
        return tls.renewalDays();
    }

    /** Returns the number of days until the server certificate expires. */
    double certificateDays() {
        return tls.certificateDays();
    }

    HandshakePool pool() {
        return pool;
    }

    /**
     * Checks the key files and the certificate expiry on a pool thread, which may block. If no thread can be started,
     * the check is skipped until the next period.
     *
     * @param takesChanges whether to reload changed files
     */
    void checkFiles(boolean takesChanges) {
        try {
            pool.execute(takesChanges ? tls::refresh : tls::warnIfExpiring);
        } catch (OutOfMemoryError noThread) {
            LOG.warn(
                    "Skipping this check of the TLS files for changes: cannot start a thread: {}",
                    noThread.getMessage());
        } catch (RejectedExecutionException ending) {
            LOG.debug("Stopped checking the TLS files: the transport is closed");
        }
    }

    /** Stops the threads and waits a bounded time for each. */
    void end(long timeoutMillis) throws InterruptedException {
        pool.end(timeoutMillis);
    }
}
