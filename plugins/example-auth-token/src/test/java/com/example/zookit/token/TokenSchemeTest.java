package com.example.zookit.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.AuthUnavailableException;
import io.zookit.tck.AuthSchemeContract;
import io.zookit.tck.AuthSchemeFixture;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.TestClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract tests, and tests specific to tokens. */
class TokenSchemeTest extends AuthSchemeContract {
    private static final TokenSchemeProvider PROVIDER = new TokenSchemeProvider();
    private static final String TOKENS = String.join(
            "\n",
            "# our users",
            "",
            "s3cret=alice",
            "dGhlIG90aGVy== = bob",
            "s3cret-too=alice",
            "shared=alice",
            "shared=carol",
            "=nobody",
            " = nobody",
            "orphan=",
            "orphan=two words",
            "nonsense",
            "#comment=dave",
            "yearly=erin 2031-01-01T00:00:00Z",
            "yesterdays=erin 2029-12-31T00:00:00Z",
            "undated=erin soon");

    private final TestClock clock = new TestClock(Instant.parse("2030-01-01T00:00:00Z"));

    @TempDir
    Path directory;

    @Override
    protected AuthSchemeFixture newFixture() throws IOException {
        return new Tokens(Files.writeString(directory.resolve("tokens"), TOKENS), clock);
    }

    @Test
    void tokenRemovedFromTheFileIsRejectedAtTheNextLogin() throws IOException {
        Tokens tokens = (Tokens) newFixture();
        AuthScheme scheme = scheme(tokens.settings());
        assertInstanceOf(AuthStep.Identities.class, step(scheme, tokens, "s3cret"));
        Files.writeString(tokens.file(), "another=alice");
        assertInstanceOf(AuthStep.Denied.class, step(scheme, tokens, "s3cret"));
    }

    @Test
    void anIdentityLastsUntilTheTokenExpires() throws IOException {
        Tokens tokens = (Tokens) newFixture();
        AuthScheme scheme = scheme(tokens.settings());
        AuthStep.Identities erin = assertInstanceOf(AuthStep.Identities.class, step(scheme, tokens, "yearly"));
        assertEquals(List.of("erin"), erin.ids());
        clock.forward(Duration.ofDays(364));
        assertTrue(erin.lasts().getAsBoolean());
        clock.forward(Duration.ofDays(1));
        assertFalse(erin.lasts().getAsBoolean());
    }

    @Test
    void aMissingFileFailsTheStartup() {
        TokenScheme scheme =
                (TokenScheme) scheme(Map.of("file", directory.resolve("missing").toString()));
        assertThrows(NoSuchFileException.class, scheme::start);
    }

    @Test
    void fileBecomingUnreadableLetsClientsRetry() throws IOException {
        Tokens tokens = new Tokens(directory.resolve("missing"), clock);
        AuthUnavailableException missing =
                assertThrows(AuthUnavailableException.class, () -> step(scheme(tokens.settings()), tokens, "s3cret"));
        assertEquals("cannot read " + tokens.file() + ": NoSuchFileException", missing.getMessage());

        Files.write(tokens.file(), "s3cret=\u00e4".getBytes(StandardCharsets.UTF_16));
        AuthUnavailableException notText =
                assertThrows(AuthUnavailableException.class, () -> step(scheme(tokens.settings()), tokens, "s3cret"));
        assertFalse(notText.getMessage().contains("s3cret"), notText.getMessage());
    }

    @Test
    void withoutAFileTheServerDoesNotStart() {
        for (Map<String, String> settings :
                List.of(Map.<String, String>of(), Map.of("file", " "), Map.of("file", "\0"))) {
            assertThrows(SettingException.class, () -> scheme(settings));
        }
    }

    private AuthScheme scheme(Map<String, String> settings) {
        return PluginUnderTest.create(PROVIDER, settings, clock);
    }

    private static AuthStep step(AuthScheme scheme, Tokens tokens, String token) {
        return scheme.begin(tokens.peer()).step(token.getBytes(StandardCharsets.UTF_8));
    }

    private record Tokens(Path file, ServerClock clock) implements AuthSchemeFixture {
        @Override
        public AuthSchemeProvider provider() {
            return PROVIDER;
        }

        @Override
        public Map<String, String> settings() {
            return Map.of("file", file.toString());
        }

        @Override
        public List<Proof> accepted() {
            return List.of(
                    new Proof("s3cret", "alice"),
                    new Proof("dGhlIG90aGVy==", "bob"),
                    new Proof("yearly", "erin"),
                    new Proof("shared".getBytes(StandardCharsets.UTF_8), List.of("alice", "carol")));
        }

        @Override
        public List<byte[]> refused() {
            return bytes("", "s3cre", "s3cret ", "S3CRET", "s3cret=alice", "alice", "orphan", "nonsense", "undated");
        }

        @Override
        public List<byte[]> expired() {
            return bytes("yesterdays");
        }

        private static List<byte[]> bytes(String... tokens) {
            return Stream.of(tokens)
                    .map(token -> token.getBytes(StandardCharsets.UTF_8))
                    .toList();
        }

        @Override
        public List<String> validIds() {
            return List.of("alice", "bob", "a.b@c", "\u00e4");
        }

        @Override
        public List<String> invalidIds() {
            return List.of("", " ", "two words", "a=b", "a\n", "\u007f");
        }

        @Override
        public List<Pair> matching() {
            return List.of(new Pair("alice", "alice"));
        }

        @Override
        public List<Pair> foreign() {
            return List.of(new Pair("alice", "bob"), new Pair("alice", "Alice"), new Pair("alice", "alic"));
        }
    }
}
