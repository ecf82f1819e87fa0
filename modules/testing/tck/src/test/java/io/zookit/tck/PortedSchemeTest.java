package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/**
 * Like ZooKeeper, the contract accepts a provider whose identities are not valid ids, and whose comparison does not
 * validate its input.
 */
class PortedSchemeTest extends AuthSchemeContract {
    private final Ported ported = new Ported();

    @Override
    protected AuthSchemeFixture newFixture() {
        return new Samples(ported);
    }

    @Test
    void aStricterComparisonThatLocksOutOwnersIsExplained() {
        ported.comparison = (identity, id) -> id.startsWith("team:") && id.endsWith(identity);
        String message = assertThrows(AssertionError.class, this::anExpandedIdentityMatchesItself)
                .toString();
        assertTrue(
                message.contains("matches(\"bob\", \"bob\") must return true") && message.contains("expandsAuth"),
                message);
    }

    @Test
    void anExceptionForALongIdNamesTheCallBriefly() {
        ported.idCharsMax = 1_000;
        String message =
                assertThrows(AssertionError.class, this::noInputMakesItThrow).toString();
        assertTrue(message.contains("valid(\"///") && message.contains("Return false"), message);
        assertTrue(message.length() < 400, message);
    }

    public static final class Ported implements AuthSchemeProvider {
        private BiPredicate<String, String> comparison =
                (identity, id) -> id.substring(id.indexOf(':') + 1).equals(identity);
        private int idCharsMax = Integer.MAX_VALUE;

        @Override
        public String id() {
            return "ported";
        }

        @Override
        public AuthScheme create(PluginContext context) {
            return new Scheme(comparison, idCharsMax);
        }
    }

    private record Scheme(BiPredicate<String, String> comparison, int idCharsMax) implements AuthScheme {
        @Override
        public String scheme() {
            return "Team_Auth";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return name -> new AuthStep.Identities(List.of(new String(name, StandardCharsets.UTF_8)));
        }

        @Override
        public boolean valid(String id) {
            if (id.length() > idCharsMax) {
                throw new IllegalArgumentException("too long");
            }
            return id.startsWith("team:");
        }

        @Override
        public boolean matches(String identity, String expression) {
            return comparison.test(identity, expression);
        }

        @Override
        public boolean expandsAuth() {
            return true;
        }
    }

    private record Samples(AuthSchemeProvider provider) implements AuthSchemeFixture {
        @Override
        public List<Proof> accepted() {
            return List.of(new Proof("bob", "bob"));
        }

        @Override
        public List<byte[]> refused() {
            return List.of();
        }

        @Override
        public List<String> validIds() {
            return List.of("team:bob");
        }

        @Override
        public List<String> invalidIds() {
            return List.of("bob", ":bob");
        }

        @Override
        public List<Pair> matching() {
            return List.of(new Pair("bob", "team:bob"), new Pair("bob", "bob"));
        }

        @Override
        public List<Pair> foreign() {
            return List.of(new Pair("bob", "eve"));
        }
    }
}
