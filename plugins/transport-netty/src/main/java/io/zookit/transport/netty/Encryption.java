package io.zookit.transport.netty;

import io.zookit.tls.ConnectionFailures;
import io.zookit.tls.ServerTls;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** State shared by all accepted TLS connections: the key material and the {@link HandshakePool}. Thread-safe. */
final class Encryption {
    private static final Logger LOG = LoggerFactory.getLogger(Encryption.class);

    /** Pool size if handshakes can block on a CA's revocation servers or on DNS. */
    private static final int WAITING_THREADS = 16;

    private final ServerTls tls;
    private final @Nullable OpenSslEngines openSsl;
    private final int firstByteMillis;
    private final int handshakesMax;
    private final ConnectionFailures failures = new ConnectionFailures(System::nanoTime);
    private final AtomicInteger handshakes = new AtomicInteger();
    private final LongAdder failed = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final HandshakePool pool;

    // Guarded by this.
    private long versionBeforeLastCheck;

    /**
     * Creates the shared state.
     *
     * @param prefersOpenSsl whether to use BoringSSL where possible
     * @param firstByteMillis how long a client may take to send its first byte
     * @param handshakesMax the maximum number of concurrent handshakes, or 0 for no limit
     * @param factory creates the handshake threads
     */
    Encryption(ServerTls tls, boolean prefersOpenSsl, int firstByteMillis, int handshakesMax, ThreadFactory factory) {
        this.handshakesMax = handshakesMax == 0 ? Integer.MAX_VALUE : handshakesMax;
        this.tls = tls;
        this.firstByteMillis = firstByteMillis;
        int count = tls.mayBlockOnRemoteServers() ? WAITING_THREADS : HandshakePool.defaultThreads();
        this.pool = new HandshakePool(count, factory, System::nanoTime);
        this.openSsl = prefersOpenSsl ? new OpenSslEngines(tls, System::nanoTime) : null;
        if (openSsl != null) {
            pool.execute(openSsl::refresh);
        }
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

    /** Releases the slot of {@link #tryBeginHandshake}. */
    void endHandshake(boolean succeeded) {
        handshakes.decrementAndGet();
        if (!succeeded) {
            failed.increment();
        }
    }

    /** Creates the engine for a new connection. May block. */
    SSLEngine engine(InetSocketAddress client) {
        return Optional.ofNullable(openSsl).flatMap(OpenSslEngines::engine).orElseGet(() -> tls.engine(client));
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

    ServerTls tls() {
        return tls;
    }

    HandshakePool pool() {
        return pool;
    }

    /**
     * Checks the key files and the certificate expiry on a pool thread, which may block. If no thread can be started,
     * the check is skipped until the next period.
     *
     * @param takesChanges whether to reload changed files
     * @param afterReload runs after a reload, and again at the next check, for the handshakes that were ending during the reload
     */
    void checkFiles(boolean takesChanges, Runnable afterReload) {
        try {
            pool.execute(takesChanges ? () -> reload(afterReload) : tls::recheck);
        } catch (OutOfMemoryError noThread) {
            LOG.warn(
                    "Skipping this check of the TLS files for changes: cannot start a thread: {}",
                    noThread.getMessage());
        } catch (RejectedExecutionException ending) {
            LOG.debug("Stopped checking the TLS files: the transport is closed");
        }
    }

    private synchronized void reload(Runnable afterReload) {
        long before = tls.version();
        tls.refresh();
        if (tls.version() != versionBeforeLastCheck) {
            afterReload.run();
        }
        versionBeforeLastCheck = before;
    }

    /** Stops the threads and waits a bounded time for each. */
    void end(long timeoutMillis) throws InterruptedException {
        pool.end(timeoutMillis);
        if (openSsl != null) {
            openSsl.close();
        }
    }
}
