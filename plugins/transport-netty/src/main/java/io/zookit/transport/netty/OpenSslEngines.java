package io.zookit.transport.netty;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.ReferenceCountUtil;
import io.zookit.spi.Settings;
import io.zookit.tls.ServerMaterial;
import io.zookit.tls.ServerTls;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates server engines with BoringSSL, from the current files of a {@link ServerTls}. Thread-safe. */
final class OpenSslEngines {
    static final String SETTING = "ssl.sslProvider";

    private static final Logger LOG = LoggerFactory.getLogger(OpenSslEngines.class);

    private final ServerTls tls;
    private final LongSupplier clock;

    // Guarded by this.
    private @Nullable SslContext context;
    private long version = -1;
    private long createdNanos;
    private boolean closed;

    OpenSslEngines(ServerTls tls, LongSupplier clock) {
        this.tls = tls;
        this.clock = clock;
    }

    /** Returns whether the settings select this implementation. ZooKeeper accepts the same values. */
    static boolean isSelected(Settings settings) {
        String name = settings.text(SETTING).orElse("JDK").strip();
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "JDK", "" -> false;
            case "OPENSSL", "OPENSSL_REFCNT" -> true;
            default -> {
                LOG.warn("Using the JDK's TLS, because {}={} is unknown. Set JDK or OPENSSL", SETTING, name);
                yield false;
            }
        };
    }

    /** Returns an engine that the caller must release, or empty if the JDK's is needed. May block. */
    synchronized Optional<SSLEngine> engine() {
        refresh();
        return Optional.ofNullable(context).map(current -> current.newEngine(ByteBufAllocator.DEFAULT));
    }

    /** Replaces the context after a reload, and at the session timeout, which BoringSSL does not apply to TLS 1.3. That invalidates all tickets. */
    synchronized void refresh() {
        long current = tls.version();
        long now = clock.getAsLong();
        boolean expired =
                context != null && now - createdNanos >= TimeUnit.SECONDS.toNanos(ServerMaterial.SESSION_SECONDS);
        if (!closed && (current != version || expired)) {
            release();
            version = current;
            createdNanos = now;
            context = create();
        }
    }

    private @Nullable SslContext create() {
        ServerMaterial material = tls.material().orElse(null);
        String reason;
        if (material == null) {
            reason = "the key, another TLS setting or the JVM's security policy needs it";
        } else if (!OpenSsl.isAvailable()) {
            reason = "the native library cannot be loaded (" + OpenSsl.unavailabilityCause() + ")";
        } else {
            try {
                return build(material);
            } catch (SSLException | IllegalArgumentException unusable) {
                reason = unusable.toString();
            }
        }
        LOG.warn("Using the JDK's TLS despite {}: {}. See docs/operate/tls.md#native-tls", SETTING, reason);
        return null;
    }

    private static SslContext build(ServerMaterial material) throws SSLException {
        SSLParameters parameters = material.parameters();
        ClientAuth unlessNeeded = parameters.getWantClientAuth() ? ClientAuth.OPTIONAL : ClientAuth.NONE;

        SslContext built = SslContextBuilder.forServer(material.key(), material.chain())
                .sslProvider(SslProvider.OPENSSL_REFCNT)
                .trustManager(material.trust())
                .clientAuth(parameters.getNeedClientAuth() ? ClientAuth.REQUIRE : unlessNeeded)
                .protocols(parameters.getProtocols())
                .ciphers(List.of(parameters.getCipherSuites()), SupportedCipherSuiteFilter.INSTANCE)
                // The whole handshake already runs on the pool.
                .option(OpenSslContextOption.USE_TASKS, false)
                .build();
        // Tickets need no memory for clients that have left.
        OpenSslSessionContext sessions = (OpenSslSessionContext) built.sessionContext();
        sessions.setSessionCacheEnabled(false);
        sessions.setTicketKeys();
        return built;
    }

    /** Releases the context. Each open engine keeps its own reference to the context. */
    private void release() {
        ReferenceCountUtil.release(context);
        context = null;
    }

    synchronized void close() {
        closed = true;
        release();
    }
}
