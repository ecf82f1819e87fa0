package io.zookit.http;

import io.zookit.spi.ServerClock;
import io.zookit.tls.CertificateHealth;
import io.zookit.tls.ConnectionFailures;
import io.zookit.tls.ServerTls;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Determines whether a port accepts plaintext, TLS or both, and holds its TLS metrics. Thread-safe. */
final class TlsPolicy {
    private final @Nullable ServerTls tls;
    private final Function<SSLException, String> reasons;
    private final boolean allowsPlaintext;
    private final ServerClock clock;
    private final ConnectionFailures failures;
    private final AtomicInteger handshakes = new AtomicInteger();
    private final LongAdder failed = new LongAdder();
    private final LongAdder plaintext = new LongAdder();
    // Guarded by this.
    private long refreshedMillis;

    private TlsPolicy(
            @Nullable ServerTls tls,
            Function<SSLException, String> reasons,
            boolean allowsPlaintext,
            ServerClock clock) {
        this.tls = tls;
        this.reasons = reasons;
        this.allowsPlaintext = allowsPlaintext;
        this.clock = clock;
        this.failures = new ConnectionFailures(clock::monotonicNanos);
        this.refreshedMillis = clock.monotonicMillis();
    }

    /** Returns the policy of a port without TLS. */
    static TlsPolicy plaintext(ServerClock clock) {
        return new TlsPolicy(null, SSLException::toString, true, clock);
    }

    /**
     * Returns the policy of a port with TLS.
     *
     * @param reasons describes a failed handshake for the log
     * @param allowsPlaintext whether the port also accepts plaintext connections
     */
    static TlsPolicy of(
            ServerTls tls, Function<SSLException, String> reasons, boolean allowsPlaintext, ServerClock clock) {
        return new TlsPolicy(tls, reasons, allowsPlaintext, clock);
    }

    boolean allowsTls() {
        return tls != null;
    }

    boolean allowsPlaintext() {
        return allowsPlaintext;
    }

    /** Reloads changed key files, at most once per refresh interval. */
    synchronized void refreshIfDue() {
        long nowMillis = clock.monotonicMillis();
        if (tls != null && nowMillis - refreshedMillis >= ServerTls.REFRESH_MILLIS) {
            refreshedMillis = nowMillis;
            tls.refresh();
        }
    }

    /** Creates the engine for a handshake. The caller reports the outcome to {@link #handshakeEnded}. */
    SSLEngine startHandshake(InetSocketAddress client) {
        SSLEngine engine = Objects.requireNonNull(tls).engine(client);
        handshakes.incrementAndGet();
        return engine;
    }

    /** Records the outcome of a handshake; {@code failure} is null if it succeeded. */
    void handshakeEnded(InetSocketAddress client, @Nullable Throwable failure) {
        handshakes.decrementAndGet();
        if (failure instanceof SSLException refused) {
            failures.report(client, reasons.apply(refused));
        }
        if (failure != null) {
            failed.increment();
        }
    }

    /** Returns whether the client's certificate is still valid, and logs the reason if not. */
    boolean accepts(InetSocketAddress client, SSLSession session) {
        try {
            Objects.requireNonNull(tls).verify(session);
            return true;
        } catch (SSLException refused) {
            failures.report(client, reasons.apply(refused));
            failed.increment();
            return false;
        }
    }

    void countPlaintextConnection() {
        plaintext.increment();
    }

    /** Returns the number of handshakes in progress. */
    int handshakes() {
        return handshakes.get();
    }

    long failedHandshakes() {
        return failed.sum();
    }

    /** Returns the number of plaintext connections to a port that also offers TLS. */
    long plaintextConnections() {
        return plaintext.sum();
    }

    /** Returns empty without TLS. */
    Optional<CertificateHealth> health() {
        return Optional.ofNullable(tls).map(ServerTls::health);
    }
}
