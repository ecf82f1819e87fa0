package io.zookit.auth.jwt;

import static io.zookit.auth.jwt.Tokens.EC_KEY;
import static io.zookit.auth.jwt.Tokens.RSA_KEY;
import static io.zookit.auth.jwt.Tokens.sign;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.PlainJWT;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.tck.AuthSchemeContract;
import io.zookit.tck.AuthSchemeFixture;
import io.zookit.tck.AuthSchemeFixture.Pair;
import io.zookit.tck.AuthSchemeFixture.Proof;
import io.zookit.tck.TestClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JwtSchemeTest extends AuthSchemeContract {
    @TempDir
    Path directory;

    @Override
    protected AuthSchemeFixture newFixture() throws Exception {
        String account = "system:serviceaccount:shop:cart";
        return new Samples(
                Tokens.settings(Files.writeString(directory.resolve("jwks"), Tokens.jwks(RSA_KEY, EC_KEY))),
                List.of(
                        new Proof(
                                sign(
                                        RSA_KEY,
                                        Tokens.of("alice").claim("groups", List.of("ops", "", 7, "Domain Users"))),
                                List.of("alice", "@ops", "@Domain Users")),
                        new Proof(sign(EC_KEY, Tokens.of("bob").claim("groups", "dev")), List.of("bob", "@dev")),
                        new Proof(
                                sign(RSA_KEY, Tokens.of(account).claim("kubernetes.io", Map.of("namespace", "shop"))),
                                List.of(account, "@system:serviceaccounts", "@system:serviceaccounts:shop"))),
                List.of(
                        new byte[0],
                        "bnVsbA.bnVsbA.AAAA".getBytes(UTF_8),
                        new PlainJWT(Tokens.of("alice").build()).serialize().getBytes(UTF_8),
                        sign(
                                JWSAlgorithm.HS256,
                                "rsa",
                                new MACSigner(RSA_KEY.toRSAKey().toPublicKey().getEncoded()),
                                Tokens.of("alice")),
                        sign(new ECKeyGenerator(Curve.P_256).keyID("ec").generate(), Tokens.of("alice")),
                        sign(RSA_KEY, Tokens.of("alice").issuer("other")),
                        sign(RSA_KEY, Tokens.of("alice").audience("other")),
                        sign(RSA_KEY, Tokens.of("alice").expirationTime(null)),
                        sign(RSA_KEY, Tokens.of("@ops")),
                        sign(RSA_KEY, Tokens.of(null))),
                List.of(sign(RSA_KEY, Tokens.of("alice").expirationTime(Tokens.after(-30)))));
    }

    private record Samples(
            Map<String, String> settings, List<Proof> accepted, List<byte[]> refused, List<byte[]> expired)
            implements AuthSchemeFixture {
        @Override
        public AuthSchemeProvider provider() {
            return new JwtSchemeProvider();
        }

        @Override
        public ServerClock clock() {
            return new TestClock(Tokens.NOW);
        }

        @Override
        public boolean matchesOnlyValidIds() {
            return true;
        }

        @Override
        public List<String> validIds() {
            return List.of("alice", "@ops", "a@b.example");
        }

        @Override
        public List<String> invalidIds() {
            return List.of("", " ", "@", "a\n");
        }

        @Override
        public List<Pair> matching() {
            return List.of(new Pair("alice", "alice"), new Pair("@ops", "@ops"));
        }

        @Override
        public List<Pair> foreign() {
            return List.of(new Pair("ops", "@ops"), new Pair("@ops", "ops"), new Pair("alice", "Alice"));
        }
    }
}
