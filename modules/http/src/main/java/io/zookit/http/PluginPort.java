package io.zookit.http;

import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The port of a plugin that people or monitoring systems ask. A server does not depend on being asked: while the port cannot be opened, the log
 * says why and what to do, and the port opens as soon as it can.
 */
public final class PluginPort implements AutoCloseable {
    private static final int RETRY_MILLIS = 5_000;
    /** How long the end waits for a look-up of a name, which nothing can end early. */
    private static final int END_MILLIS = 50;

    private final Place place;
    private final Encryption encryption;
    private final TlsSettings tls;
    private final PluginContext context;
    private final Logger log;
    private final int retryMillis;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable TlsPolicy tlsPolicy;
    private volatile @Nullable HttpPort open;
    private volatile @Nullable Thread opener;
    /** Why it was not opened the last time. Of the thread that tries. */
    private String obstacle = "";

    /**
     * Where a port is, and which plugin has it.
     *
     * @param host the address, or a name for it
     * @param port 0 for any free one
     * @param requestMillis how long a client may take to send its request
     */
    public record Place(String host, int port, long requestMillis) {}

    /**
     * What a port is for.
     *
     * @param what there is, such as {@code admin commands}
     * @param path where it is
     * @param remedy which keys to set when the address is taken for good
     */
    public record Offer(String what, String path, String remedy) {}

    /**
     * A port that is not open yet.
     *
     * @param tls what is read when the port takes TLS
     * @param context of the plugin; monitoring is told of the port's TLS by it
     * @param log of the plugin
     */
    public PluginPort(Place place, Encryption encryption, TlsSettings tls, PluginContext context, Logger log) {
        this(place, encryption, tls, context, log, RETRY_MILLIS);
    }

    /**
     * The same with a pace of its own.
     *
     * @param retryMillis the time between two tries to open it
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
            context.measure("certificate_days_left", () -> metric(TlsPolicy::certificateDays));
        }
    }

    private double metric(ToDoubleFunction<TlsPolicy> number) {
        TlsPolicy policy = tlsPolicy;
        return policy == null ? Double.NaN : number.applyAsDouble(policy);
    }

    /** Clients that have done without TLS where they had the choice. */
    public double plainClients() {
        return metric(TlsPolicy::plaintextConnections);
    }

    /**
     * Opens the port now, or retries in the background: the address can be in use briefly, and a host name or key file can appear after startup.
     *
     * @param pages handles requests concurrently; an exception is logged and becomes status 500
     */
    public void open(Offer offer, Function<HttpRequest, HttpAnswer> pages) {
        open(offer, pages, path -> false);
    }

    /**
     * Opens a port on which some responses need much memory. Only two of those are served at a time.
     *
     * @param isBulk selects their paths; must not block
     */
    public void open(Offer offer, Function<HttpRequest, HttpAnswer> pages, Predicate<String> isBulk) {
        if (!isDone(offer, pages, isBulk)) {
            Thread thread = context.threads("http-opening").newThread(() -> openLater(offer, pages, isBulk));
            opener = thread;
            thread.start();
        }
    }

    private void openLater(Offer offer, Function<HttpRequest, HttpAnswer> pages, Predicate<String> isBulk) {
        try {
            boolean done = false;
            while (!done && !closed.await(retryMillis, TimeUnit.MILLISECONDS)) {
                done = isDone(offer, pages, isBulk);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tries to open it, and answers whether another try is of no use: it is open, or its settings are wrong. */
    private boolean isDone(Offer offer, Function<HttpRequest, HttpAnswer> pages, Predicate<String> isBulk) {
        try {
            TlsPolicy policy = tlsPolicy();
            tlsPolicy = policy;
            HttpPort opened = HttpPort.open(
                    new InetSocketAddress(place.host(), place.port()),
                    new HttpPort.Options(
                            policy, place.requestMillis(), pages, isBulk, context.clock(), context.threads("http")));
            keep(opened, offer);
            return true;
        } catch (SettingException wrong) {
            String reason = String.valueOf(wrong.getMessage());
            if (wrong.getCause() == null) {
                log.warn("no {}: {}", offer.what(), reason);
                return true;
            }
            tell(offer, reason);
        } catch (IOException taken) {
            tell(
                    offer,
                    place.host() + ":" + place.port() + " cannot be opened (" + taken.getMessage() + "); "
                            + offer.remedy());
        }
        return false;
    }

    /** Says once why the port is not open, and once more when it is for another reason. */
    private void tell(Offer offer, String reason) {
        if (!reason.equals(obstacle)) {
            obstacle = reason;
            log.warn("no {} until a further try works: {}", offer.what(), reason);
        }
    }

    private void keep(HttpPort opened, Offer offer) {
        synchronized (this) {
            if (closed.getCount() > 0) {
                open = opened;
            }
        }
        if (open == null) {
            opened.close();
        } else {
            log.info("{} on {}{}{}", offer.what(), opened.address(), offer.path(), wayText());
        }
    }

    private TlsPolicy tlsPolicy() {
        TlsPolicy made = tlsPolicy;
        if (made != null) {
            return made;
        }
        return encryption == Encryption.NONE
                ? TlsPolicy.plaintext(context.clock())
                : TlsPolicy.of(
                        tls.open(context.settings(), context.clock()),
                        tls::reason,
                        encryption == Encryption.CHOICE,
                        context.clock());
    }

    private String wayText() {
        return switch (encryption) {
            case NONE -> "";
            case CHOICE -> ", with and without TLS";
            case ALWAYS -> ", by TLS";
        };
    }

    /** Where it listens; {@code null} while it does not. */
    public @Nullable InetSocketAddress address() {
        HttpPort opened = open;
        return opened == null ? null : opened.address();
    }

    /** Cuts off all connections and ends all threads. Idempotent. */
    @Override
    public void close() {
        HttpPort opened;
        synchronized (this) {
            closed.countDown();
            opened = open;
        }
        if (opened != null) {
            opened.close();
        }
        join(opener);
    }

    private static void join(@Nullable Thread thread) {
        try {
            if (thread != null) {
                thread.join(END_MILLIS);
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }
}
