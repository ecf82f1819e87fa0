package io.zookit.auth.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.SignedJWT;
import java.util.List;
import java.util.Objects;

/**
 * A public key that verifies signatures of exactly one algorithm (RFC 8725, section 3.1).
 *
 * @param id the key's {@code kid}, or an empty string. Several keys may have the same id (RFC 7517, section 4.5)
 * @param fingerprint equal for keys with the same id, algorithm and key material
 */
record SigningKey(String id, JWSAlgorithm algorithm, String fingerprint, JWSVerifier verifier) {
    /** RFC 7518, sections 3.3 and 3.5. */
    private static final int RSA_BITS_MIN = 2_048;

    /**
     * @param algorithms the permitted algorithms. A key without {@code alg} gets the first that fits it
     * @throws JOSEException if the key must not verify tokens
     */
    static SigningKey of(JWK key, List<JWSAlgorithm> algorithms) throws JOSEException {
        if ((key.getKeyUse() != null && !key.getKeyUse().equals(KeyUse.SIGNATURE))
                || (key.getKeyOperations() != null && !key.getKeyOperations().contains(KeyOperation.VERIFY))) {
            throw new JOSEException("use or key_ops does not permit verification");
        }
        JWSVerifier verifier = verifier(key);
        JWSAlgorithm algorithm = algorithms.stream()
                .filter(verifier.supportedJWSAlgorithms()::contains)
                .filter(each -> key.getAlgorithm() == null || key.getAlgorithm().equals(each))
                .findFirst()
                .orElseThrow(() -> new JOSEException("no permitted algorithm fits the key"));
        String id = Objects.requireNonNullElse(key.getKeyID(), "");
        return new SigningKey(id, algorithm, key.computeThumbprint() + " " + algorithm + " " + id, verifier);
    }

    private static JWSVerifier verifier(JWK key) throws JOSEException {
        if (key instanceof ECKey ec) {
            return new ECDSAVerifier(ec.toPublicJWK());
        }
        // The encoded length of the modulus would count leading zeros.
        if (key instanceof RSAKey rsa && rsa.getModulus().decodeToBigInteger().bitLength() >= RSA_BITS_MIN) {
            return new RSASSAVerifier(rsa.toPublicJWK());
        }
        throw new JOSEException("it is neither an EC key nor an RSA key of at least " + RSA_BITS_MIN + " bits");
    }

    boolean hasSigned(SignedJWT token) throws JOSEException {
        return algorithm.equals(token.getHeader().getAlgorithm()) && token.verify(verifier);
    }
}
