package io.zookit.auth.jwt;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AuthUnavailableException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.text.ParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The issuer's current keys by id. They are read periodically, and when a token names an unknown key. While the source
 * is unreadable, the previous keys stay in use. Thread-safe.
 */
final class SigningKeys implements Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);

    /** Limits the requests that clients can cause by inventing key ids. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final int UNKNOWN_IDS_MAX = 10_000;

    private final JwksSource source;
    private final long refreshSeconds;
    private final PluginContext context;
    private final ReentrantLock reading = new ReentrantLock();

    /** The hashes of unknown key ids, each with whether a later read has confirmed that the key does not exist. */
    private final Map<Integer, Boolean> unknown = new ConcurrentHashMap<>();

    private volatile Map<String, JWK> keys = Map.of();
    private volatile long nextReadMillis = Long.MIN_VALUE;
    private @Nullable Thread refresher;

    SigningKeys(JwksSource source, long refreshSeconds, PluginContext context) {
        this.source = source;
        this.refreshSeconds = refreshSeconds;
        this.context = context;
    }

    /** An unreachable URL does not stop the startup, because the server's other clients do not need it. */
    @Override
    public void start() throws Exception {
        source.validate();
        refresh();
        refresher = context.threads("jwks").newThread(() -> {
            try {
                while (true) {
                    TimeUnit.SECONDS.sleep(refreshSeconds);
                    refresh();
                }
            } catch (InterruptedException closed) {
                // The interrupt is the request to stop.
            }
        });
        refresher.start();
    }

    /**
     * Returns a key, or empty if the issuer does not publish it.
     *
     * @throws AuthUnavailableException if that is not known yet
     */
    Optional<JWK> find(String id) {
        if (!keys.containsKey(id)) {
            if (unknown.size() >= UNKNOWN_IDS_MAX) {
                unknown.clear();
            }
            unknown.putIfAbsent(id.hashCode(), false);
            if (context.clock().monotonicMillis() >= nextReadMillis) {
                refresh();
                nextReadMillis = context.clock().monotonicMillis() + PAUSE_MILLIS;
            }
            if (!unknown.getOrDefault(id.hashCode(), false) && !keys.containsKey(id)) {
                throw new AuthUnavailableException("the token's key is unknown, and " + source + " cannot be read now");
            }
        }
        return Optional.ofNullable(keys.get(id));
    }

    /** Returns whether the issuer still publishes a key id. Does no I/O. */
    boolean has(String id) {
        return keys.containsKey(id);
    }

    private void refresh() {
        if (!reading.tryLock()) {
            return;
        }
        try {
            Set<Integer> requested = new HashSet<>(unknown.keySet());
            keys.keySet().forEach(id -> requested.add(id.hashCode()));
            Map<String, JWK> found = new HashMap<>();
            // Symmetric keys have no public part, and are dropped here.
            for (JWK key : source.read().toPublicJWKSet().getKeys()) {
                if (!KeyUse.ENCRYPTION.equals(key.getKeyUse())) {
                    found.put(Objects.requireNonNullElse(key.getKeyID(), ""), key);
                }
            }
            if (!found.keySet().equals(keys.keySet()) || found.isEmpty()) {
                LOG.info("Using the token signing keys {} from {}", found.keySet(), source);
            }
            keys = found;
            requested.forEach(id -> unknown.put(id, true));
        } catch (IOException | ParseException | GeneralSecurityException | RuntimeException e) {
            LOG.warn(
                    "Cannot read the token signing keys from {}: {}. Keeping {} known keys",
                    source,
                    e.toString(),
                    keys.size());
        } finally {
            reading.unlock();
        }
    }

    @Override
    public void close() {
        if (refresher != null) {
            refresher.interrupt();
            try {
                refresher.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
