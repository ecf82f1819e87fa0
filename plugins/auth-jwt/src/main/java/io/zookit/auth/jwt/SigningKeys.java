package io.zookit.auth.jwt;

import io.zookit.model.Escapes;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AuthUnavailableException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.text.ParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link KeyCache} current. The keys are read periodically, and when a token needs an unknown key. While the
 * source is unreadable, the previous keys stay in use. Thread-safe.
 */
final class SigningKeys implements Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);

    /** Limits the requests that clients can cause by inventing key ids. Also the refresh interval while there is no key. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final long WARNING_INTERVAL_MILLIS = 60_000;
    private static final int UNKNOWN_IDS_MAX = 10_000;
    private static final int LOGGED_CHARACTERS_MAX = 2_000;

    private final JwksSource source;
    private final long refreshMillis;
    private final PluginContext context;
    private final KeyCache cache;
    private final ReentrantLock refreshLock = new ReentrantLock();
    private final AtomicLong failures = new AtomicLong();

    /** The hashes of unknown key ids, each with whether a later read has confirmed that the key does not exist. */
    private final Map<Integer, Boolean> absentIds = new ConcurrentHashMap<>();

    private volatile long nextReadMillis = Long.MIN_VALUE;
    private volatile long lastSuccessMillis = Long.MIN_VALUE;
    private volatile long readStartMillis;
    private volatile boolean hasHadKeys;
    private @Nullable Thread refresher;

    // Guarded by the lock.
    private String lastLogMessage = "";
    private long nextWarningMillis = Long.MIN_VALUE;

    SigningKeys(JwksSource source, long refreshSeconds, PluginContext context) {
        this.source = source;
        this.refreshMillis = 1000 * refreshSeconds;
        this.context = context;
        this.cache = new KeyCache(refreshMillis);
    }

    /** An unreachable URL does not stop the startup, because the ensemble needs the member's vote. */
    @Override
    public void start() throws Exception {
        source.validate();
        refresh();
        refresher = context.threads("jwks").newThread(() -> {
            try {
                while (true) {
                    Thread.sleep(cache.size() == 0 ? PAUSE_MILLIS : refreshMillis);
                    refresh();
                }
            } catch (InterruptedException closed) {
                // The interrupt is the request to stop.
            }
        });
        refresher.start();
    }

    KeyCache cache() {
        return cache;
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

    long failures() {
        return failures.get();
    }

    /** Returns the time since the last successful read, or NaN if there was none. */
    double ageSeconds() {
        long last = lastSuccessMillis;
        return last == Long.MIN_VALUE ? Double.NaN : (context.clock().monotonicMillis() - last) / 1e3;
    }

    /**
     * Returns the keys with an id, or none if the issuer does not publish it.
     *
     * @throws AuthUnavailableException if that is not known yet
     */
    List<KeyCache.Entry> find(String id) {
        if (cache.withId(id).isEmpty()) {
            if (absentIds.size() >= UNKNOWN_IDS_MAX) {
                absentIds.clear();
            }
            absentIds.putIfAbsent(id.hashCode(), false);
            refreshUnlessRecent();
            if (!absentIds.getOrDefault(id.hashCode(), false)
                    && cache.withId(id).isEmpty()) {
                throw new AuthUnavailableException("the token's key is unknown, and " + source + " cannot be read now");
            }
        }
        return cache.withId(id);
    }

    /** Reads the keys on behalf of a client, at most once per second. */
    void refreshUnlessRecent() {
        if (context.clock().monotonicMillis() >= nextReadMillis) {
            refresh();
            nextReadMillis = context.clock().monotonicMillis() + PAUSE_MILLIS;
        }
    }

    /** Reads the keys, or waits briefly for another thread that is doing so. */
    void refresh() {
        long nowMillis = context.clock().monotonicMillis();
        if (!tryBeginRead(nowMillis)) {
            awaitRead(nowMillis);
            return;
        }
        try {
            Set<Integer> requested = new HashSet<>(absentIds.keySet());
            cache.ids().forEach(id -> requested.add(id.hashCode()));
            KeySet set = source.read();
            lastSuccessMillis = context.clock().monotonicMillis();
            cache.update(set.keys(), lastSuccessMillis);
            if (cache.size() > 0) {
                hasHadKeys = true;
            }
            requested.forEach(id -> absentIds.put(id, true));
            log(set);
        } catch (IOException | ParseException | GeneralSecurityException | RuntimeException e) {
            failures.incrementAndGet();
            warn("Cannot read the token signing keys from " + source + ": " + e + ". Keeping " + cache.size()
                    + " known keys");
        } finally {
            refreshLock.unlock();
        }
    }

    /** Synchronized, so that a thread that finds a read in progress also sees when it began. */
    @SuppressWarnings("LockNotBeforeTry") // The caller unlocks.
    private synchronized boolean tryBeginRead(long nowMillis) {
        boolean acquired = refreshLock.tryLock();
        if (acquired) {
            readStartMillis = nowMillis;
        }
        return acquired;
    }

    /** Waits only during the first second of a read, so that a slow issuer cannot occupy all authentication threads. */
    private void awaitRead(long nowMillis) {
        try {
            if (refreshLock.tryLock(readStartMillis + PAUSE_MILLIS - nowMillis, TimeUnit.MILLISECONDS)) {
                refreshLock.unlock();
            }
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        }
    }

    private void log(KeySet set) {
        String ignored = set.ignored().isEmpty() ? "" : "; ignoring " + set.ignored();
        String inUse = "Using the token signing keys " + cache.ids() + " from " + source + ignored;
        if (set.keys().isEmpty()) {
            warn("The key set " + source + " has no usable signing key" + ignored
                    + ". Check auth.jwt.jwks and auth.jwt.algorithms");
        } else if (!inUse.equals(lastLogMessage)) {
            lastLogMessage = inUse;
            LOG.info("{}", Escapes.mask(inUse, LOGGED_CHARACTERS_MAX));
        }
    }

    private void warn(String message) {
        long nowMillis = context.clock().monotonicMillis();
        if (!message.equals(lastLogMessage) || nowMillis >= nextWarningMillis) {
            lastLogMessage = message;
            nextWarningMillis = nowMillis + WARNING_INTERVAL_MILLIS;
            LOG.warn("{}", Escapes.mask(message, LOGGED_CHARACTERS_MAX));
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
