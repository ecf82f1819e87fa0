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
import com.nimbusds.jose.util.JSONObjectUtils;
import io.zookit.model.Escapes;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The usable keys of a JSON Web Key Set. An unusable key does not invalidate the others (RFC 7517, section 5).
 *
 * @param ignored the id and the defect of each other key
 */
record KeySet(List<SigningKey> keys, List<String> ignored) {
    /** RFC 7518, sections 3.3 and 3.5. */
    private static final int RSA_BITS_MIN = 2_048;

    private static final int TEXT_CHARACTERS_MAX = 200;

    /**
     * Parses a key set.
     *
     * @param algorithms the permitted algorithms. A key without {@code alg} gets the first that fits it
     * @throws ParseException if the text is not a JSON object with an array {@code keys}
     */
    static KeySet parse(String json, List<JWSAlgorithm> algorithms) throws ParseException {
        Map<String, Object> set = JSONObjectUtils.parse(json);
        if (set == null || !(set.get("keys") instanceof List<?> entries)) {
            throw new ParseException("the JSON has no array \"keys\"", 0);
        }
        List<SigningKey> keys = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        for (Object entry : entries) {
            if (!(entry instanceof Map<?, ?> members)) {
                ignored.add("an entry that is not an object");
                continue;
            }
            try {
                @SuppressWarnings("unchecked") // The names in a JSON object are strings.
                JWK key = JWK.parse((Map<String, Object>) members);
                keys.add(signingKey(key, algorithms));
            } catch (ParseException | JOSEException | RuntimeException unusable) {
                ignored.add(Escapes.mask(members.get("kid") + ": " + unusable.getMessage(), TEXT_CHARACTERS_MAX));
            }
        }
        return new KeySet(List.copyOf(keys), List.copyOf(ignored));
    }

    private static SigningKey signingKey(JWK key, List<JWSAlgorithm> algorithms) throws JOSEException {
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
        if (!(key instanceof RSAKey rsa)) {
            throw new JOSEException("the key type is neither RSA nor EC");
        }
        // The encoded length would count leading zeros.
        int bits = rsa.getModulus().decodeToBigInteger().bitLength();
        if (bits < RSA_BITS_MIN) {
            throw new JOSEException("the RSA key has " + bits + " bits, fewer than " + RSA_BITS_MIN);
        }
        return new RSASSAVerifier(rsa.toPublicJWK());
    }
}
