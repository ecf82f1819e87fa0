package io.zookit.auth.jwt;

import io.zookit.spi.ServerClock;
import io.zookit.spi.transport.PeerFacts;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Logs why a token grants no identity or no groups. Clients can trigger this at will, so each reason is rate-limited. Thread-safe. */
final class IgnoredTokenLog {
    private static final long PAUSE_MILLIS = 10_000;
    private static final String PRINTABLE_KEY_ID = "[ -~]{0,100}";

    private final ServerClock clock;
    private final Consumer<String> lines;
    private final Map<String, Long> nextMillis = new HashMap<>();

    IgnoredTokenLog(ServerClock clock, Consumer<String> lines) {
        this.clock = clock;
        this.lines = lines;
    }

    void expired(PeerFacts peer, Instant expiry) {
        log(peer, "no identity: it expired at ", expiry.toString());
    }

    void unknownKey(PeerFacts peer, String keyId) {
        log(
                peer,
                "no identity: the issuer does not publish its key ",
                keyId.matches(PRINTABLE_KEY_ID) ? "\"" + keyId + "\"" : "(unprintable)");
    }

    void noGroups(PeerFacts peer, String claim) {
        log(peer, "no groups: it has no string or array of strings in the claim ", claim);
    }

    private synchronized void log(PeerFacts peer, String reason, String value) {
        long nowMillis = clock.monotonicMillis();
        if (nowMillis >= nextMillis.getOrDefault(reason, nowMillis)) {
            nextMillis.put(reason, nowMillis + PAUSE_MILLIS);
            lines.accept("A token from " + peer.remoteAddress() + " grants " + reason + value);
        }
    }
}
