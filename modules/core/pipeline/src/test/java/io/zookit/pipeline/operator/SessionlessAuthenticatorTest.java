package io.zookit.pipeline.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.fixtures.ManualClock;
import io.zookit.model.Id;
import io.zookit.pipeline.auth.AuthLog;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Authentication of an administrator before a command runs. */
class SessionlessAuthenticatorTest {
    private static final int PATIENCE_MILLIS = 60_000;
    private static final InetSocketAddress HERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private static List<Id> proved(AuthStep answer) {
        AuthLog log = new AuthLog(new ManualClock(0), line -> {});
        try (SessionlessAuthenticator authenticator = new SessionlessAuthenticator(
                Map.of("token", new Scheme(answer)), List.of(), PATIENCE_MILLIS, log, Thread::new)) {
            return authenticator.authenticate(new PeerFacts(HERE, HERE, List.of()), "token", new byte[1]);
        }
    }

    @Test
    void identitiesApplyUntilTheyExpire() {
        assertEquals(List.of(new Id("token", "alice")), proved(new AuthStep.Identities("alice")));
        assertEquals(List.of(), proved(new AuthStep.Identities(List.of("alice"), () -> false)));
    }

    @Test
    void resultWithoutAValidIdentityAuthenticatesNothing() {
        assertEquals(List.of(), proved(new AuthStep.Identities(Collections.singletonList(null))));
        assertEquals(List.of(), proved(new AuthStep.Identities(List.of("alice"), () -> {
            throw new IllegalStateException("no directory");
        })));
        assertEquals(List.of(), proved(new AuthStep.Denied(null)));
    }

    /** Always returns the same result. */
    private record Scheme(AuthStep answer) implements AuthScheme {
        @Override
        public String scheme() {
            return "token";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return credentials -> answer;
        }

        @Override
        public boolean valid(String id) {
            return true;
        }

        @Override
        public boolean matches(String identity, String expression) {
            return identity.equals(expression);
        }

        @Override
        public boolean expandsAuth() {
            return false;
        }
    }
}
