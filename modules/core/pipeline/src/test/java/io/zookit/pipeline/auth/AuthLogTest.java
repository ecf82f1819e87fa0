package io.zookit.pipeline.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.ManualClock;
import io.zookit.fixtures.SilentConnection;
import io.zookit.model.Id;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.transport.PeerFacts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The effect of a failing plugin on requests and on the log. */
class AuthLogTest {
    private final ManualClock clock = new ManualClock(0);
    private final List<String> lines = new ArrayList<>();
    private final AuthLog log = new AuthLog(clock, lines::add);
    private final AuthScheme broken = new GuardedScheme(new Broken(), log);

    @Test
    void schemeFailureDeniesAndIsLoggedOnceAMinuteWithoutItsMessage() {
        for (int i = 0; i < 5; i++) {
            assertFalse(broken.matches("alice", "s3cret"));
        }
        assertEquals(1, lines.size(), lines::toString);
        assertTrue(
                lines.get(0)
                        .startsWith("scheme broken failed in matches: java.lang.IllegalStateException at "
                                + Broken.class.getName() + ".matches(AuthLogTest.java:"),
                lines.get(0));
        assertTrue(lines.get(0).endsWith("; denied"), lines.get(0));
        clock.forward(60_000);
        broken.matches("alice", "s3cret");
        assertTrue(lines.get(1).endsWith("; denied (4 similar messages were suppressed)"), lines.get(1));
        assertFalse(lines.toString().contains("s3cret"), lines::toString);
    }

    @Test
    void everySchemeMethodUsedForRequestsIsGuarded() {
        SilentConnection connection = new SilentConnection();
        assertFalse(broken.valid("x"));
        assertFalse(broken.expandsAuth());
        assertEquals("", broken.userName("x"));
        assertEquals(List.of(), broken.initialIdentities(connection.peer()));
        assertEquals(List.of(), new GuardedGrant(known -> null, log).grant(List.of(new Id("a", "b"))));
        assertEquals(5, lines.size(), lines::toString);
    }

    @Test
    void clientsCannotFillTheLogWithDenials() {
        for (int i = 0; i < 1_000; i++) {
            log.denied("scheme a", "no");
        }
        log.denied("scheme b", "no");
        assertEquals(31, lines.size());
    }

    @Test
    void aReasonCannotForgeALogLineOrFloodTheLog() {
        log.denied("scheme a", "unknown user x\nINFO forged\u001b[2J");
        log.denied("scheme a", "y".repeat(100_000));
        assertEquals(List.of("unknown user x\\u000aINFO forged\\u001b[2J", "y".repeat(1_000) + "..."), lines);
    }

    /** A scheme whose methods throw exceptions and errors. */
    private static final class Broken implements AuthScheme {
        @Override
        public String scheme() {
            return "broken";
        }

        @Override
        public List<String> initialIdentities(PeerFacts peer) {
            throw new IllegalStateException("broken");
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            throw new IllegalStateException("broken");
        }

        @Override
        public boolean valid(String id) {
            throw new StackOverflowError(id);
        }

        @Override
        public boolean matches(String identity, String expression) {
            throw new IllegalStateException("cannot parse " + expression);
        }

        @Override
        public boolean expandsAuth() {
            throw new NoClassDefFoundError("a library that is not there");
        }

        @Override
        public String userName(String identity) {
            throw new IllegalStateException("broken");
        }
    }
}
