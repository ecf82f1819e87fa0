package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetainedCredentialsTest {
    private final RetainedCredentials credentials = new RetainedCredentials();

    @Test
    void renewalsReplaceOnlyTheOldestCredentialsWithTheirKey() {
        accept("password", 0);
        accept("bob", -2);
        for (int i = 1; i <= 20; i++) {
            accept("a" + i, -1);
        }
        accept("password", 0);

        assertEquals(List.of("password", "bob", "a13", "a14", "a15", "a16", "a17", "a18", "a19", "a20"), bodies());
        assertEquals(10 * 80 + String.join("", bodies()).length(), credentials.heapBytes(80));
    }

    @Test
    void aShorterLivedTokenDoesNotReplaceItsPredecessor() {
        accept("for a day", -1);
        accept("for a minute", -1);

        assertEquals(List.of("for a day", "for a minute"), bodies());
    }

    @Test
    void tokensSurviveAMemberOnWhichTheyGrantNoIdentity() {
        for (int i = 1; i <= 20; i++) {
            accept("user " + i, -i);
        }
        List<String> all = bodies();
        all.forEach(body -> accept(body, -99));

        assertEquals(all, bodies());
    }

    @Test
    void tokensFromAServerWithoutKeysAreBoundedOnceTheyHaveOne() {
        for (int i = 1; i <= 20; i++) {
            accept("a" + i, 0);
        }
        List<String> all = bodies();
        all.forEach(body -> accept(body, -1));

        assertEquals(all.subList(12, 20), bodies());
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
