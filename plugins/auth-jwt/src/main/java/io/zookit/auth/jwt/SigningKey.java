package io.zookit.auth.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jwt.SignedJWT;

/**
 * A public key that verifies signatures of exactly one algorithm (RFC 8725, section 3.1).
 *
 * @param id the key's {@code kid}, or an empty string
 * @param fingerprint equal for keys with the same id, algorithm and key material
 */
record SigningKey(String id, JWSAlgorithm algorithm, String fingerprint, JWSVerifier verifier) {
    boolean hasSigned(SignedJWT token) throws JOSEException {
        return algorithm.equals(token.getHeader().getAlgorithm()) && token.verify(verifier);
    }
}
