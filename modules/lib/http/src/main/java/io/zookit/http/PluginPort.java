package io.zookit.http;

import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;
import io.zookit.tls.CertificateHealth;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The HTTP port of an admin or metrics plugin. The server keeps running if the port cannot be opened: this class logs
 * the cause and the remedy, and retries.
 */
public final class PluginPort implements AutoCloseable {
    private static final int RETRY_MILLIS = 5_000;
    /** How long a failed bind is retried. A later attempt could take the port from a service that is restarting. */
    private static final int BIND_MILLIS = 60_000;
    /** The time that closing waits for a DNS lookup, which cannot be interrupted. */
    private static final int JOIN_MILLIS = 50;

    private final Place place;
    private final Encryption encryption;
    private final TlsSettings tls;
    private final PluginContext context;
    private final Logger log;
    private final int retryMillis;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<String, String> announcements = new ConcurrentSkipListMap<>();
    private volatile Consumer<InetSocketAddress> onOpen = address -> {};
    private volatile @Nullable TlsPolicy tlsPolicy;
    private volatile @Nullable HttpPort openPort;
    private volatile @Nullable Thread opener;
    /** The reason for the last failure to open the port. Used only by the thread that attempts it. */
    private String lastFailure = "";

    private long bindDeadlineMillis = Long.MAX_VALUE;

    /**
     * The listen address and request timeout of a port.
     *
     * @param host an IP address or host name
     * @param port the port number, or 0 for any free port
     * @param requestMillis the time a client has to send its request
     */
    public record Place(String host, int port, long requestMillis) {}

    /**
     * Describes the purpose of a port, for log messages.
     *
     * @param what the service, such as {@code admin commands}
     * @param path the URL path of the service
     * @param remedy the settings to change if the address is permanently in use
     */
    public record Offer(String what, String path, String remedy) {}

    /**
     * Creates a port without opening it.
     *
     * @param tls the TLS settings, read only if the port accepts TLS
     * @param context the plugin's context, through which the port reports its TLS metrics
     * @param log the plugin's logger
     */
    public PluginPort(Place place, Encryption encryption, TlsSettings tls, PluginContext context, Logger log) {
        this(place, encryption, tls, context, log, RETRY_MILLIS);
    }

    /**
     * Creates a port with a custom retry interval.
     *
     * @param retryMillis the time between attempts to open the port
     */
    PluginPort(
            Place place, Encryption encryption, TlsSettings tls, PluginContext context, Logger log, int retryMillis) {
        this.place = place;
        this.encryption = encryption;
        this.tls = tls;
        this.context = context;
        this.log = log;
        this.retryMillis = retryMillis;
        if (encryption != Encryption.NONE) {
            context.measure("outstanding_tls_handshake", () -> metric(TlsPolicy::handshakes));
            context.measure("unsuccessful_handshake", () -> metric(TlsPolicy::failedHandshakes));
            CertificateHealth.register(
                    context, () -> Optional.ofNullable(tlsPolicy).flatMap(TlsPolicy::health));
        }
    }

    private double metric(ToDoubleFunction<TlsPolicy> number) {
        TlsPolicy policy = tlsPolicy;
        return policy == null ? Double.NaN : number.applyAsDouble(policy);
    }

    /** Returns the number of plaintext connections to a port that also offers TLS. */
    public double plainClients() {
        return metric(TlsPolicy::plaintextConnections);
    }

    /** Logs the URL of a page once the port is open. Call it before opening the port. */
    public void announce(String title, String path) {
        announcements.put(title, path);
    }

    /** Sets an action that receives the bound address once the port is open. Call it before opening the port. */
    public void onOpen(Consumer<InetSocketAddress> action) {
        onOpen = action;
    }

    /**
     * Opens the port now, or retries in the background: the address can be in use briefly, and a host name or key file can appear after startup.
     *
     * @param handler handles requests concurrently; an exception is logged and becomes status 500
     */
    public void open(Offer offer, Function<HttpRequest, HttpAnswer> handler) {
        open(offer, handler, path -> false);
    }

    /**
     * Opens a port on which some responses need much memory. Only two such responses are served at a time.
     *
     * @param isBulk selects the paths of those responses; must not block
     */
    public void open(Offer offer, Function<HttpRequest, HttpAnswer> handler, Predicate<String> isBulk) {
        if (!attemptOpen(offer, handler, isBulk)) {
            Thread thread = context.threads("http-opening").newThread(() -> openLater(offer, handler, isBulk));
            opener = thread;
            thread.start();
        }
    }

    private void openLater(Offer offer, Function<HttpRequest, HttpAnswer> handler, Predicate<String> isBulk) {
        try {
            boolean done = false;
            while (!done && !closed.await(retryMillis, TimeUnit.MILLISECONDS)) {
                done = attemptOpen(offer, handler, isBulk);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Attempts to open the port. Returns true if no retry follows, because the port is open, its settings are
     * invalid, or the time for binding it has passed.
     */
    private boolean attemptOpen(Offer offer, Function<HttpRequest, HttpAnswer> handler, Predicate<String> isBulk) {
        try {
            TlsPolicy policy = tlsPolicy();
            tlsPolicy = policy;
            HttpPort opened = HttpPort.open(
                    new InetSocketAddress(place.host(), place.port()),
                    new HttpPort.Options(
                            policy, place.requestMillis(), handler, isBulk, context.clock(), context.threads("http")));
            publishUnlessClosed(opened, offer);
            return true;
        } catch (SettingException invalid) {
            String reason = String.valueOf(invalid.getMessage());
            // Without a cause, the setting itself is invalid. With one, a file is unusable, and a retry may succeed.
            if (invalid.getCause() == null) {
                log.warn("Cannot serve {}: {}", offer.what(), reason);
                return true;
            }
            logNotOpen(offer, reason);
        } catch (IOException failure) {
            String reason = place.host() + ":" + place.port() + " cannot be opened (" + failure.getMessage() + "); "
                    + offer.remedy();
            if (failure instanceof BindException) {
                long now = context.clock().monotonicMillis();
                bindDeadlineMillis = Math.min(bindDeadlineMillis, now + BIND_MILLIS);
                if (now >= bindDeadlineMillis) {
                    log.warn("Cannot serve {} until this server is restarted: {}", offer.what(), reason);
                    return true;
                }
            }
            logNotOpen(offer, reason);
        }
        return false;
    }

    /** Logs why the port is not open, unless the reason is unchanged. */
    private void logNotOpen(Offer offer, String reason) {
        if (!reason.equals(lastFailure)) {
            lastFailure = reason;
            log.warn("Cannot serve {}; retrying: {}", offer.what(), reason);
        }
    }

    private void publishUnlessClosed(HttpPort opened, Offer offer) {
        synchronized (this) {
            if (closed.getCount() > 0) {
                openPort = opened;
            }
        }
        if (openPort == null) {
            opened.close();
        } else {
            log.info("Serving {} on {}{}{}", offer.what(), opened.address(), offer.path(), encryptionText());
            onOpen.accept(opened.address());
            announcements.forEach((title, path) -> log.info("{} at {}{}", title, origin(opened.address()), path));
        }
    }

    /** Returns the scheme, host and port with which a browser on this machine reaches the port. */
    private String origin(InetSocketAddress address) {
        String host = address.getAddress().isAnyLocalAddress() ? "localhost" : address.getHostString();
        return (encryption == Encryption.NONE ? "http://" : "https://") + (host.contains(":") ? "[" + host + "]" : host)
                + ":" + address.getPort();
    }

    private TlsPolicy tlsPolicy() {
        TlsPolicy existing = tlsPolicy;
        if (existing != null) {
            return existing;
        }
        return encryption == Encryption.NONE
                ? TlsPolicy.plaintext(context.clock())
                : TlsPolicy.of(
                        tls.open(context.settings(), context.clock()),
                        tls::reason,
                        encryption == Encryption.CHOICE,
                        context.clock());
    }

    private String encryptionText() {
        return switch (encryption) {
            case NONE -> "";
            case CHOICE -> ", with and without TLS";
            case ALWAYS -> ", over TLS";
        };
    }

    /** Returns the bound address, or {@code null} while the port is not open. */
    public @Nullable InetSocketAddress address() {
        HttpPort opened = openPort;
        return opened == null ? null : opened.address();
    }

    /** Closes all connections and stops all threads. Idempotent. */
    @Override
    public void close() {
        HttpPort opened;
        synchronized (this) {
            closed.countDown();
            opened = openPort;
        }
        if (opened != null) {
            opened.close();
        }
        join(opener);
    }

    private static void join(@Nullable Thread thread) {
        try {
            if (thread != null) {
                thread.join(JOIN_MILLIS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
