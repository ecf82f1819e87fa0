package io.zookit.auth.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

final class Tokens {
    static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    static final JWK RSA_KEY;
    static final JWK EC_KEY;

    static {
        try {
            RSA_KEY = new RSAKeyGenerator(2048).keyID("rsa").generate();
            EC_KEY = new ECKeyGenerator(Curve.P_256).keyID("ec").generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private Tokens() {}

    static Map<String, String> settings(Object jwks) {
        return new HashMap<>(Map.of("issuer", "test", "audience", "zookit", "jwks", jwks.toString()));
    }

    static String jwks(JWK... keys) {
        return new JWKSet(List.of(keys)).toString();
    }

    static Date after(long seconds) {
        return Date.from(NOW.plusSeconds(seconds));
    }

    static JWTClaimsSet.Builder of(String user) {
        return new JWTClaimsSet.Builder()
                .issuer("test")
                .audience("zookit")
                .subject(user)
                .expirationTime(after(600));
    }

    static byte[] sign(JWK key, JWTClaimsSet.Builder claims) throws JOSEException {
        return key instanceof RSAKey rsa
                ? sign(JWSAlgorithm.RS256, key.getKeyID(), new RSASSASigner(rsa), claims)
                : sign(JWSAlgorithm.ES256, key.getKeyID(), new ECDSASigner(key.toECKey()), claims);
    }

    static byte[] sign(JWSAlgorithm algorithm, String keyId, JWSSigner signer, JWTClaimsSet.Builder claims)
            throws JOSEException {
        SignedJWT token =
                new SignedJWT(new JWSHeader.Builder(algorithm).keyID(keyId).build(), claims.build());
        token.sign(signer);
        return token.serialize().getBytes(UTF_8);
    }
}
