package io.zookit.auth.jwt;

import static io.zookit.auth.jwt.Tokens.EC_KEY;
import static io.zookit.auth.jwt.Tokens.RSA_KEY;
import static io.zookit.auth.jwt.Tokens.sign;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.SignedJWT;
import io.zookit.spi.SettingException;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.TestClock;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the rules for keys and claims with a key set in a file. The plugin is not started, so only the test causes reads. */
@Tag("slow")
class KeyRulesTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress("127.0.0.1", 0);
    private static final PeerFacts PEER = new PeerFacts(ADDRESS, ADDRESS, List.of());
    private static final List<String> ALICE = List.of("alice");

    private final TestClock clock = new TestClock(Tokens.NOW);
    private Path file;
    private Map<String, String> settings;
    private JwtScheme scheme;

    @BeforeEach
    void createWithOneKey(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("jwks"), Tokens.jwks(RSA_KEY));
        settings = Tokens.settings(file);
        createWith("refreshSeconds", "60");
    }

    private void createWith(String setting, String value) {
        settings.put(setting, value);
        scheme = (JwtScheme) PluginUnderTest.create(new JwtSchemeProvider(), settings, clock);
        scheme.keys().refresh();
    }

    private void publishAfter(long millis, JWK... keys) throws IOException {
        clock.forward(Duration.ofMillis(millis));
        Files.writeString(file, Tokens.jwks(keys));
        scheme.keys().refresh();
    }

    private AuthStep step(byte[] token) {
        return scheme.begin(PEER).step(token);
    }

    private List<String> ids(byte[] token) {
        return assertInstanceOf(AuthStep.Identities.class, step(token)).ids();
    }

    private static byte[] alice(JWK key) throws Exception {
        return sign(key, Tokens.of("alice"));
    }

    private static byte[] alice(JWSAlgorithm algorithm, String keyId, String type) throws Exception {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(algorithm)
                        .keyID(keyId)
                        .type(type == null ? null : new JOSEObjectType(type))
                        .build(),
                Tokens.of("alice").build());
        token.sign(new RSASSASigner(RSA_KEY.toRSAKey()));
        return token.serialize().getBytes(UTF_8);
    }

    @Test
    void aKeyIsWithdrawnOnlyAfterAWholeIntervalWithoutIt() throws Exception {
        AuthExchange exchange = scheme.begin(PEER);
        AuthStep.Identities alice = (AuthStep.Identities) exchange.step(alice(RSA_KEY));
        publishAfter(60_000);
        publishAfter(60_000, RSA_KEY);
        publishAfter(60_000);
        publishAfter(59_999);
        assertTrue(alice.lasts().getAsBoolean());
        assertTrue(scheme.keys().readinessFailure().isEmpty());
        publishAfter(1);
        assertFalse(alice.lasts().getAsBoolean());
        assertTrue(scheme.keys().readinessFailure().isEmpty(), "the member still serves the other schemes");
        assertFalse(exchange.reauthenticateWhen().getAsBoolean());

        publishAfter(1_000, RSA_KEY);
        assertFalse(alice.lasts().getAsBoolean());
        assertTrue(exchange.reauthenticateWhen().getAsBoolean());
        AuthExchange again = scheme.begin(PEER);
        assertEquals(ALICE, ((AuthStep.Identities) again.step(alice(RSA_KEY))).ids());
        assertFalse(again.reauthenticateWhen().getAsBoolean());
    }

    @Test
    void aTokenThatArrivedBeforeItsKeyIsVerifiedAgainUntilItExpires() throws Exception {
        AuthExchange exchange = scheme.begin(PEER);
        assertEquals(List.of(), ((AuthStep.Identities) exchange.step(alice(EC_KEY))).ids());
        assertFalse(exchange.reauthenticateWhen().getAsBoolean());
        publishAfter(1_000, EC_KEY);
        assertTrue(exchange.reauthenticateWhen().getAsBoolean());
        clock.forward(Duration.ofHours(1));
        assertFalse(exchange.reauthenticateWhen().getAsBoolean());
    }

    @Test
    void keysMayShareAnIdAndAnIdentityEndsWithItsOwnKey() throws Exception {
        JWK sameId = new ECKey.Builder(EC_KEY.toECKey()).keyID("rsa").build();
        AuthStep.Identities old = (AuthStep.Identities) step(alice(RSA_KEY));
        Files.writeString(file, Tokens.jwks(RSA_KEY, sameId));
        assertEquals(ALICE, ids(alice(sameId)));
        assertEquals(ALICE, ids(alice(RSA_KEY)));
        assertInstanceOf(
                AuthStep.Denied.class,
                step(alice(new ECKeyGenerator(Curve.P_256).keyID("rsa").generate())));
        publishAfter(1_000, sameId);
        publishAfter(60_000, sameId);
        assertFalse(old.lasts().getAsBoolean());
    }

    private static Map<String, Object> rsaWith(String member, Object value) {
        Map<String, Object> key = new HashMap<>(RSA_KEY.toPublicJWK().toJSONObject());
        key.put(member, value);
        return key;
    }

    private static Map<String, Object> rsaWithBits(int bits) {
        return rsaWith(
                "n",
                Base64URL.encode(BigInteger.ONE.shiftLeft(bits - 1).setBit(0)).toString());
    }

    @Test
    void unusableKeysAreIgnoredOneByOne() throws Exception {
        List<Object> unusable = List.of(
                "text",
                Map.of("kty", "RSA"),
                Map.of("kty", "oct", "k", "c2VjcmV0"),
                Map.of("kty", "future"),
                rsaWithBits(2_047),
                rsaWith("use", "enc"),
                rsaWith("use", "other"),
                rsaWith("key_ops", List.of("encrypt")),
                rsaWith("alg", "RSA-OAEP"),
                rsaWith("alg", "ES256"),
                rsaWith("alg", "PS512"));
        List<Object> all = new ArrayList<>(unusable);
        Files.writeString(file, JSONObjectUtils.toJSONString(Map.of("keys", all)));
        createWith("algorithms", "RS256,ES256");
        assertEquals(0, scheme.keys().failures());
        assertEquals(0, scheme.keys().size());
        for (Object usable :
                List.of(rsaWithBits(2_048), rsaWith("use", "sig"), rsaWith("key_ops", List.of("verify")))) {
            all.add(usable);
            Files.writeString(file, JSONObjectUtils.toJSONString(Map.of("keys", all)));
            createWith("algorithms", "RS256,ES256");
            assertEquals(1, scheme.keys().size());
            all.remove(usable);
        }
    }

    @Test
    void aKeyHasExactlyOneAlgorithm() throws Exception {
        assertInstanceOf(AuthStep.Denied.class, step(alice(JWSAlgorithm.PS256, "rsa", null)));
        createWith("algorithms", "ES256, PS256");
        assertEquals(ALICE, ids(alice(JWSAlgorithm.PS256, "rsa", null)));
        assertInstanceOf(AuthStep.Denied.class, step(alice(RSA_KEY)));
        for (String invalid : List.of("none", "HS256", "RS256,")) {
            assertThrows(SettingException.class, () -> createWith("algorithms", invalid));
        }
    }

    @Test
    void theTypeCanBeRequired() throws Exception {
        createWith("type", "at+jwt");
        assertEquals(ALICE, ids(alice(JWSAlgorithm.RS256, "rsa", "application/AT+JWT")));
        assertInstanceOf(AuthStep.Denied.class, step(alice(JWSAlgorithm.RS256, "rsa", "JWT")));
        assertInstanceOf(AuthStep.Denied.class, step(alice(RSA_KEY)));
    }

    @Test
    void keyIdsAndKeySetsAreBounded() throws Exception {
        assertEquals(List.of(), ids(alice(JWSAlgorithm.RS256, "k".repeat(1_024), null)));
        assertInstanceOf(AuthStep.Denied.class, step(alice(JWSAlgorithm.RS256, "k".repeat(1_025), null)));
        String set = Tokens.jwks(RSA_KEY);
        for (int excess = 0; excess < 2; excess++) {
            Files.writeString(file, set + " ".repeat((1 << 20) + excess - set.length()));
            clock.forward(Duration.ofSeconds(1));
            scheme.keys().refresh();
            assertEquals(excess, scheme.keys().failures());
        }
    }

    @Test
    void claimsMayBeNestedAndTheirNamesMayContainDots() throws Exception {
        byte[] token = sign(
                RSA_KEY,
                Tokens.of("alice")
                        .claim("realm_access", Map.of("roles", List.of("ops")))
                        .claim("resource_access", Map.of("my.app", Map.of("roles", List.of("dev"))))
                        .claim("a.b", "flat")
                        .claim("a", Map.of("b", "nested", "user", "bob")));
        Map.of("realm_access.roles", "@ops", "resource_access.my.app.roles", "@dev", "a.b", "@flat")
                .forEach((claim, group) -> {
                    createWith("groupsClaim", claim);
                    assertEquals(List.of("alice", group), ids(token));
                });
        createWith("userClaim", "a.user");
        for (String claim : List.of("realm_access", "realm_access.missing")) {
            createWith("groupsClaim", claim);
            List<String> lines = new ArrayList<>();
            scheme = new JwtScheme(scheme.rules(), scheme.keys(), clock, new IgnoredTokenLog(clock, lines::add));
            assertEquals(List.of("bob"), ids(token));
            assertTrue(lines.get(0).endsWith(claim), lines::toString);
        }
    }
}
