package io.zookit.auth.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.CachingJWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetRetrievalException;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.RateLimitedJWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.events.Event;
import io.zookit.model.Escapes;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AuthUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The keys in use. They are read periodically, and when a token needs an unknown key; Nimbus serializes these reads and limits their rate.
 * While the source is unreadable, the previous keys stay in use. A key is withdrawn only when the sets of a whole period have lacked it,
 * because a single set may come from a stale replica. Thread-safe.
 */
final class SigningKeys implements Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);

    /** Clients that invent key ids cause at most two reads in this time. Also the refresh interval while there is no key. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final long WARNING_INTERVAL_MILLIS = 60_000;
    private static final int UNKNOWN_IDS_MAX = 10_000;
    private static final int LOGGED_CHARACTERS_MAX = 2_000;

    private final JwksSource source;
    private final List<JWSAlgorithm> algorithms;
    private final long refreshMillis;
    private final PluginContext context;
    private final long originMillis;
    private final JWKSetSource<SecurityContext> reads;
    private final AtomicLong failures = new AtomicLong();

    /** The keys by fingerprint. A key that is published again after its withdrawal is a new instance. */
    private final Map<String, SigningKey> keys = new ConcurrentHashMap<>();

    /** The time of the first of the consecutive sets that lack a key, by fingerprint. */
    private final Map<String, Long> missingSinceMillis = new ConcurrentHashMap<>();

    /** The hashes of unknown key ids, each with whether a later read has confirmed that the key does not exist. */
    private final Map<Integer, Boolean> absentIds = new ConcurrentHashMap<>();

    private volatile JWKSet lastSet = new JWKSet();
    private volatile double lastSuccessMillis = Double.NaN;
    private volatile long readStartMillis;
    private volatile boolean hasHadKeys;
    private @Nullable Thread refresher;

    // Guarded by this.
    private String lastLogMessage = "";
    private long nextWarningMillis;

    SigningKeys(JwksSource source, List<JWSAlgorithm> algorithms, long refreshSeconds, PluginContext context) {
        this.source = source;
        this.algorithms = algorithms;
        this.refreshMillis = 1000 * refreshSeconds;
        this.context = context;
        originMillis = context.clock().monotonicMillis();
        JWKSetSource<SecurityContext> limited = new RateLimitedJWKSetSource<>(source, PAUSE_MILLIS, null);
        reads = new CachingJWKSetSource<SecurityContext>(limited, refreshMillis, PAUSE_MILLIS, this::onEvent) {
            // Logins wait only during the first second of a read, so that a slow issuer cannot occupy all
            // authentication threads.
            @Override
            public long getCacheRefreshTimeout() {
                return readStartMillis + PAUSE_MILLIS - nowMillis();
            }
        };
    }

    /** Returns a monotonic time that is not negative, as Nimbus expects. */
    private long nowMillis() {
        return context.clock().monotonicMillis() - originMillis;
    }

    /** An unreachable URL does not stop the startup, because the ensemble needs the member's vote. */
    @Override
    public void start() throws Exception {
        source.validate();
        refresh();
        refresher = context.threads("jwks").newThread(() -> {
            try {
                while (true) {
                    Thread.sleep(keys.isEmpty() ? PAUSE_MILLIS : refreshMillis);
                    refresh();
                }
            } catch (InterruptedException closed) {
                // The interrupt is the request to stop.
            }
        });
        refresher.start();
    }

    /**
     * Returns why this server has not been able to verify any token yet. A later withdrawal of all keys affects every member
     * at once, and must not take them away from the clients of other schemes.
     */
    Optional<String> readinessFailure() {
        return hasHadKeys
                ? Optional.empty()
                : Optional.of("there is no usable token signing key; see the server's log");
    }

    int size() {
        return keys.size();
    }

    long failures() {
        return failures.get();
    }

    /** Returns the time since the last successful read, or NaN if there was none. */
    double ageSeconds() {
        return (nowMillis() - lastSuccessMillis) / 1e3;
    }

    List<SigningKey> withId(String id) {
        return keys.values().stream().filter(key -> key.id().equals(id)).toList();
    }

    /** Returns whether a key has been in use without interruption. Verifiers are equal only if they are identical. */
    boolean isCurrent(SigningKey key) {
        return key.equals(keys.get(key.fingerprint()));
    }

    boolean isPublishedAgain(SigningKey key) {
        return !key.equals(keys.getOrDefault(key.fingerprint(), key));
    }

    /**
     * Returns whether the issuer publishes a key id.
     *
     * @throws AuthUnavailableException if that is not known yet
     */
    boolean isPublished(String id) {
        if (withId(id).isEmpty()) {
            if (absentIds.size() >= UNKNOWN_IDS_MAX) {
                absentIds.clear();
            }
            absentIds.putIfAbsent(id.hashCode(), false);
            refresh();
            if (!absentIds.getOrDefault(id.hashCode(), false) && withId(id).isEmpty()) {
                throw new AuthUnavailableException("the token's key is unknown, and " + source + " cannot be read now");
            }
        }
        return !withId(id).isEmpty();
    }

    /** Reads the keys, unless another thread is doing so or the rate limit is reached. */
    void refresh() {
        try {
            reads.getJWKSet(JWKSetCacheRefreshEvaluator.referenceComparison(lastSet), nowMillis(), null);
        } catch (JWKSetRetrievalException e) {
            failures.incrementAndGet();
            log(
                    true,
                    "Cannot read the token signing keys from " + source + ": " + e.getMessage() + ". Keeping " + size()
                            + " known keys");
        } catch (KeySourceException busy) {
            LOG.debug("Not reading {} now", source, busy);
        }
    }

    /** Nimbus calls this for the start and the end of a read while it holds its lock. */
    private void onEvent(Event<?, ?> event) {
        if (event instanceof CachingJWKSetSource.RefreshInitiatedEvent<?>) {
            readStartMillis = nowMillis();
        } else if (event instanceof CachingJWKSetSource.RefreshCompletedEvent<?> completed) {
            use(completed.getJWKSet());
        }
    }

    private void use(JWKSet set) {
        long nowMillis = nowMillis();
        List<Object> ignored = new ArrayList<>();
        keys.keySet().forEach(fingerprint -> missingSinceMillis.putIfAbsent(fingerprint, nowMillis));
        for (JWK published : set.getKeys()) {
            try {
                SigningKey key = SigningKey.of(published, algorithms);
                keys.putIfAbsent(key.fingerprint(), key);
                missingSinceMillis.remove(key.fingerprint());
                // Its tokens need no further read once it is withdrawn.
                absentIds.put(key.id().hashCode(), true);
                hasHadKeys = true;
            } catch (JOSEException | RuntimeException unusable) {
                ignored.add(published.getKeyID() + ": " + unusable.getMessage());
            }
        }
        keys.keySet()
                .removeIf(fingerprint ->
                        nowMillis - missingSinceMillis.getOrDefault(fingerprint, nowMillis) >= refreshMillis);
        missingSinceMillis.keySet().retainAll(keys.keySet());
        absentIds.replaceAll((id, confirmed) -> true);
        lastSet = set;
        lastSuccessMillis = nowMillis;
        boolean noneUsable = ignored.size() == set.size();
        ignored.addAll((List<?>) set.getAdditionalMembers().getOrDefault(JwksSource.MALFORMED, List.of()));
        String from = " from " + source + (ignored.isEmpty() ? "" : "; ignoring " + ignored);
        if (noneUsable) {
            log(true, "There is no usable token signing key" + from + ". Check auth.jwt.jwks and auth.jwt.algorithms");
        } else {
            log(
                    false,
                    "Using the token signing keys "
                            + keys.values().stream()
                                    .map(SigningKey::id)
                                    .sorted()
                                    .toList() + from);
        }
    }

    /** Logs a message when it changes, and repeats a warning every minute. */
    private synchronized void log(boolean warning, String message) {
        if (!message.equals(lastLogMessage) || (warning && nowMillis() >= nextWarningMillis)) {
            lastLogMessage = message;
            nextWarningMillis = nowMillis() + WARNING_INTERVAL_MILLIS;
            LOG.atLevel(warning ? Level.WARN : Level.INFO).log("{}", Escapes.mask(message, LOGGED_CHARACTERS_MAX));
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
