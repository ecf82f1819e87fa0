package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetainedCredentialsTest {
    private final RetainedCredentials credentials = new RetainedCredentials();

    @Test
    void aRenewalReplacesOnlyTheCredentialsWithItsKey() {
        accept("password", 0);
        accept("other password", 0);
        accept("ann 1", -1);
        accept("bob 1", -2);
        accept("ann 2", -1);
        accept("password", 0);

        assertEquals(List.of("other password", "bob 1", "ann 2", "password"), bodies());
    }

    @Test
    void credentialsThatHaveExpiredCollapseWhenTheyAreSentAgain() {
        accept("ann", -1);
        accept("bob", -2);
        accept("ann", -9);
        accept("bob", -9);

        assertEquals(List.of("bob"), bodies());
        assertEquals(Frames.ENTRY_BYTES + 3, credentials.bytes());
    }

    @Test
    void tokensWithEverNewIdentitiesAreBoundedWithoutLosingAPassword() {
        accept("password", 0);
        for (int i = 1; i <= 3_000; i++) {
            accept("token " + i, -i);
        }

        assertEquals(1_001, bodies().size());
        assertEquals(List.of("password", "token 2001"), bodies().subList(0, 2));
    }

    private void accept(String body, long key) {
        credentials.accepted(body.getBytes(StandardCharsets.UTF_8), key);
    }

    private List<String> bodies() {
        return credentials.bodies().stream()
                .map(body -> new String(body, StandardCharsets.UTF_8))
                .toList();
    }
}
