package io.zookit.pipeline.stage.authenticate;

import com.lmax.disruptor.RingBuffer;
import io.zookit.model.Id;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.pipeline.auth.AuthExecutor;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.pipeline.auth.AuthLog;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.auth.GuardedScheme;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RequestEvent;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.AuthUnavailableException;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.wire.JuteReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The AUTHENTICATE stage. Passes a client's credentials to an authentication scheme and publishes the result to the
 * request ring, the queue that the state thread reads. The scheme runs on its own threads ({@link AuthExecutor})
 * because it may call external systems. A failure of the scheme denies
 * the client, but after a timeout or an {@link AuthUnavailableException} the client may retry.
 *
 * <p>A connection is not read while its credentials are being verified, unless that is slow. Even then, only its pings are
 * processed. A client therefore has at most one attempt at a time, and the steps of an exchange run in order.
 */
public final class AuthenticateStage implements AutoCloseable, MetricRegistry.Source {
    private static final Logger LOG = LoggerFactory.getLogger(AuthenticateStage.class);
    /** The scheme that handles SASL requests, which do not name a scheme. */
    public static final String SASL = "sasl";

    private static final String UNKNOWN_SCHEME = "unknown scheme";
    private static final long RING_FULL_PAUSE_NANOS = 100_000;
    private static final int SLOW_MILLIS = 200;
    private static final long SHUTDOWN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Pending credentials up to this total always fit, so that the console's caches cannot prevent logins. */
    private static final int RESERVED_BYTES = 1 << 20;

    private final RingBuffer<RequestEvent> ring;
    private final StateExecutor executor;
    private final Map<String, AuthScheme> schemes;
    private final List<IdentityGrant> grants;
    private final ServerClock clock;
    private final int timeoutMillis;
    private final AuthLog log;
    private final Map<String, AuthExecutor> executors = new HashMap<>();
    /** The thread pool that handles credentials for an unknown scheme, which are always denied. */
    private final AuthExecutor unknownSchemeExecutor;
    /** The pending attempts, oldest first. Each connection has at most one. */
    private final ConcurrentSkipListMap<Long, Attempt> attempts = new ConcurrentSkipListMap<>();

    /** The pending attempts that are not slow yet. */
    private final ConcurrentSkipListMap<Long, Attempt> notYetSlow = new ConcurrentSkipListMap<>();

    private final AtomicLong attemptCounter = new AtomicLong();
    private final AtomicLong pendingBytes = new AtomicLong();
    private final AtomicLong denials = new AtomicLong();
    private volatile boolean closed;

    /**
     * Creates the stage.
     *
     * @param schemes the schemes by name, each wrapped in a {@link GuardedScheme}
     * @param timeoutMillis the time limit for a scheme, after which the connection is closed
     */
    public AuthenticateStage(
            RingBuffer<RequestEvent> ring,
            StateExecutor executor,
            Map<String, AuthScheme> schemes,
            List<IdentityGrant> grants,
            ServerClock clock,
            int timeoutMillis,
            ThreadFactory threads) {
        this.ring = ring;
        this.executor = executor;
        this.schemes = Map.copyOf(schemes);
        this.grants = List.copyOf(grants);
        this.clock = clock;
        this.timeoutMillis = timeoutMillis;
        this.log = new AuthLog(clock);
        schemes.keySet().forEach(name -> executors.put(name, new AuthExecutor(name, threads)));
        this.unknownSchemeExecutor = new AuthExecutor("unknown", threads);
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put("auth_failed_count", denials.get());
    }

    /**
     * Credentials received from a client.
     *
     * @param scheme the name of the scheme
     * @param credentials the credentials in the scheme's format; empty if there were none
     * @param saslRequest true if they came in a SASL request, false if in an auth packet
     */
    public record Packet(int xid, String scheme, byte[] credentials, boolean saslRequest) {
        /** Decodes an auth packet. */
        public static Packet read(int xid, JuteReader body) {
            body.readInt();
            String scheme = body.readString();
            return of(xid, scheme == null ? "" : scheme, body, false);
        }

        /** Decodes a SASL request, which does not name a scheme. */
        public static Packet readSasl(int xid, JuteReader body) {
            return of(xid, SASL, body, true);
        }

        private static Packet of(int xid, String scheme, JuteReader body, boolean saslRequest) {
            byte[] credentials = body.readBuffer();
            return new Packet(xid, scheme, credentials == null ? new byte[0] : credentials, saslRequest);
        }

        @Override
        public String toString() {
            return "Packet[scheme=" + scheme + "]";
        }
    }

    /** A pending authentication attempt. It is decided exactly once, by the scheme or by the timeout. */
    private final class Attempt {
        private final long number = attemptCounter.incrementAndGet();
        private final long deadlineMillis = clock.monotonicMillis() + timeoutMillis;

        /** The time at which the attempt becomes slow. */
        private final long slowMillis = deadlineMillis - timeoutMillis + SLOW_MILLIS;

        private final AtomicBoolean decided = new AtomicBoolean();
        private final ClientConnection connection;
        private final MemoryAccount memory;

        /** Loses its credentials when they are verified, because the verdict and the identities refer to this attempt. */
        private volatile Packet packet;

        private final int chargedBytes;
        private final AuthExecutor authExecutor;
        private final FutureTask<Void> task = new FutureTask<>(this::verify, null);

        /** Whether to close the connection without a response, so that the client retries instead of ending its session. */
        private boolean closesForRetry;
        /** Whether a thread of the scheme has started this attempt. */
        private volatile boolean started;

        Attempt(ClientConnection connection, Packet packet, MemoryAccount memory) {
            this.memory = memory;
            this.chargedBytes = packet.credentials().length + packet.scheme().length();
            this.connection = connection;
            this.packet = packet;
            this.authExecutor = executors.getOrDefault(packet.scheme(), unknownSchemeExecutor);
        }

        /**
         * Removes the attempt from the pending ones, and returns whether the caller is the first to decide the
         * attempt's result.
         */
        boolean decide() {
            attempts.remove(number);
            notYetSlow.remove(number);
            boolean first = decided.compareAndSet(false, true);
            if (first) {
                pendingBytes.addAndGet(-chargedBytes);
                memory.chargePlugin(-chargedBytes);
            }
            return first;
        }

        /** Queues the attempt. Returns false if the caller must reject it. */
        boolean begin() {
            if (pendingBytes.addAndGet(chargedBytes) <= RESERVED_BYTES) {
                memory.chargePlugin(chargedBytes);
            } else if (!memory.tryChargePlugin(chargedBytes)) {
                pendingBytes.addAndGet(-chargedBytes);
                return false;
            }
            notYetSlow.put(number, this);
            attempts.put(number, this);
            return authExecutor.execute(task) || !decide();
        }

        private void verify() {
            started = true;
            AuthVerdict verdict;
            try {
                verdict = callScheme();
            } catch (AuthUnavailableException unavailable) {
                closesForRetry = true;
                verdict = AuthVerdict.denied(
                        unavailable.getMessage() + "; the connection is closed so that the client retries");
            } catch (Throwable failure) {
                // Also catch Error. Otherwise the client would get no result and the thread would be lost.
                verdict = AuthVerdict.denied("the scheme failed: " + AuthLog.text(failure));
            }
            if (decide()) {
                packet = new Packet(packet.xid(), packet.scheme(), new byte[0], packet.saslRequest());
                if (verdict.reason() != null && !closed) {
                    denied(verdict.reason());
                }
                if (closesForRetry) {
                    connection.transport().close();
                } else {
                    publish(connection, packet, verdict);
                }
            }
        }

        private AuthVerdict callScheme() {
            AuthScheme scheme = schemes.get(packet.scheme());
            if (scheme == null) {
                return AuthVerdict.denied("there is no such scheme");
            }
            AuthExchange open = connection.exchange().take(packet.scheme());
            AuthExchange exchange = open != null ? open : scheme.begin(connection.peer());
            if (exchange == null) {
                return AuthVerdict.denied("the scheme failed: begin returned null");
            }
            return switch (exchange.step(packet.credentials())) {
                case AuthStep.Identities authenticated -> {
                    List<Id> ids = List.copyOf(authenticated.ids()).stream()
                            .map(id -> new Id(packet.scheme().intern(), id))
                            .toList();
                    BooleanSupplier reauth = exchange.reauthenticateWhen();
                    yield new AuthVerdict(
                            null,
                            ids,
                            guarded(authenticated.lasts(), "lasts", "the identities are treated as expired"),
                            grants,
                            exchange.finalToken(),
                            this::denied,
                            ids.isEmpty() ? packet.scheme() : null,
                            reauth == null ? null : guarded(reauth, "reauthenticateWhen", "the connection is kept"));
                }
                case AuthStep.Continue(byte[] token) -> {
                    connection.exchange().put(packet.scheme(), exchange);
                    yield new AuthVerdict(null, List.of(), () -> false, grants, token, this::denied, null);
                }
                case AuthStep.Denied(String reason) -> {
                    closesForRetry = exchange.sendsElsewhere();
                    yield AuthVerdict.denied(reason);
                }
                case null -> AuthVerdict.denied("the scheme failed: step returned null");
            };
        }

        /**
         * Wraps a plugin's condition so that a failure is logged and yields false. The condition runs on the state
         * thread, where an exception would stop the server.
         */
        private BooleanSupplier guarded(BooleanSupplier condition, String name, String consequence) {
            Objects.requireNonNull(condition, name);
            if (condition == AuthInfo.PERMANENT) {
                return condition;
            }
            return () -> {
                try {
                    return condition.getAsBoolean();
                } catch (Throwable failure) {
                    log.failed(GuardedScheme.subject(packet.scheme()), name, failure, consequence);
                    return false;
                }
            };
        }

        void denied(String reason) {
            denials.incrementAndGet();
            boolean known = authExecutor != unknownSchemeExecutor;
            log.denied(
                    known ? packet.scheme() : UNKNOWN_SCHEME,
                    connection.peer().remoteAddress() + ": denied by scheme " + printable(packet.scheme()) + ": "
                            + reason);
        }
    }

    /** Returns whether a scheme for SASL requests is configured. */
    public boolean takesSasl() {
        return schemes.containsKey(SASL);
    }

    /** Starts verifying credentials, and charges them to an account meanwhile. Thread-safe. */
    public void begin(ClientConnection connection, Packet packet, MemoryAccount memory) {
        Attempt attempt = new Attempt(connection, packet, memory);
        if (!attempt.begin()) {
            attempt.denied("too many authentication requests are pending; the connection is closed");
            connection.transport().close();
        }
    }

    /** Publishes the result to the request ring. Waits for a free slot, which is safe on a scheme's thread. */
    private void publish(ClientConnection connection, Packet packet, AuthVerdict verdict) {
        while (!closed) {
            if (ring.tryPublishEvent(
                    (event, _) -> event.authenticated(connection, packet.xid(), packet.saslRequest(), verdict))) {
                executor.schedule();
                return;
            }
            // Poll instead of blocking in the Disruptor, because no slot is freed after the pipeline has closed.
            LockSupport.parkNanos(RING_FULL_PAUSE_NANOS);
        }
    }

    /**
     * Lets the pings of slow attempts pass. Interrupts the attempts that have timed out, and closes their connections
     * without a response. Client libraries then reconnect and keep their session, whereas a denial would make
     * them end the session. Call only on the state thread.
     */
    public void checkPending(long nowMillis, ReplyStage replies) {
        Map.Entry<Long, Attempt> oldest;
        while ((oldest = notYetSlow.firstEntry()) != null && nowMillis >= oldest.getValue().slowMillis) {
            notYetSlow.remove(oldest.getKey());
            oldest.getValue().connection.beginSlowLogin();
        }
        while ((oldest = attempts.firstEntry()) != null && nowMillis >= oldest.getValue().deadlineMillis) {
            Attempt attempt = oldest.getValue();
            if (attempt.decide()) {
                attempt.denied((attempt.started ? "timed out after " : "no thread was free for ") + timeoutMillis
                        + " ms; busy threads of the scheme: " + attempt.authExecutor.busy() + " of "
                        + AuthExecutor.THREADS_MAX);
                attempt.authExecutor.cancel(attempt.task);
                replies.close(attempt.connection);
            }
        }
    }

    /** Returns when the next attempt becomes slow or times out, or {@link Long#MAX_VALUE} if none is pending. */
    public long nextDeadlineMillis() {
        Map.Entry<Long, Attempt> oldest = attempts.firstEntry();
        Map.Entry<Long, Attempt> next = notYetSlow.firstEntry();
        return Math.min(
                oldest == null ? Long.MAX_VALUE : oldest.getValue().deadlineMillis,
                next == null ? Long.MAX_VALUE : next.getValue().slowMillis);
    }

    /** Truncates and sanitizes client input for logging. */
    private static String printable(String text) {
        String shown = text.length() > 40 ? text.substring(0, 40) : text;
        return shown.replaceAll("[^\\x20-\\x7e]", "?");
    }

    /** Interrupts the schemes' threads and waits briefly for them to end, because the plugins are closed next. */
    @Override
    public void close() {
        closed = true;
        unknownSchemeExecutor.shutdown();
        executors.values().forEach(AuthExecutor::shutdown);
        long endNanos = clock.monotonicNanos() + SHUTDOWN_TIMEOUT_NANOS;
        executors.forEach((name, authExecutor) -> {
            try {
                if (!authExecutor.awaitEnd(endNanos - clock.monotonicNanos())) {
                    LOG.warn(
                            "Authentication scheme {} did not stop when interrupted; abandoning {} threads",
                            name,
                            authExecutor.busy());
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
