package io.zookit.auth.digest;

import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * ZooKeeper's {@code digest} scheme. A client that sends {@code user:password} gets the identity
 * {@code user:base64(hash(user:password))}, and an ACL entry matches if it equals that identity. There is no user
 * database, so authentication never fails; a different password yields a different identity.
 *
 * <p>Credentials are decoded as UTF-8. Invalid bytes become replacement characters before hashing, as in Apache
 * ZooKeeper, so that such a client keeps its identity after a migration.
 */
final class DigestScheme implements AuthScheme {
    private final String algorithm;

    /**
     * Creates the scheme.
     *
     * @param algorithm the name of a message digest algorithm that this Java runtime supports
     */
    DigestScheme(String algorithm) {
        this.algorithm = algorithm;
    }

    @Override
    public String scheme() {
        return "digest";
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        return this::identify;
    }

    private AuthStep identify(byte[] credentials) {
        String text = new String(credentials, StandardCharsets.UTF_8);
        byte[] hash = messageDigest().digest(text.getBytes(StandardCharsets.UTF_8));
        return new AuthStep.Identities(
                userName(text) + ":" + Base64.getEncoder().encodeToString(hash));
    }

    private MessageDigest messageDigest() {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException gone) {
            throw new IllegalStateException("the message digest " + algorithm + " is no longer available", gone);
        }
    }

    /**
     * Accepts exactly two colon-separated parts, the second non-empty. Trailing colons are ignored, as in Apache
     * ZooKeeper.
     */
    @Override
    public boolean valid(String id) {
        int end = id.length();
        while (end > 0 && id.charAt(end - 1) == ':') {
            end--;
        }
        String parts = id.substring(0, end);
        int colon = parts.indexOf(':');
        return colon >= 0 && colon == parts.lastIndexOf(':');
    }

    /** Compares in constant time, so that timing does not reveal how much of a hash is correct. */
    @Override
    public boolean matches(String identity, String expression) {
        if (identity.length() != expression.length()) {
            return false;
        }
        int difference = 0;
        for (int i = 0; i < expression.length(); i++) {
            difference |= identity.charAt(i) ^ expression.charAt(i);
        }
        return difference == 0;
    }

    /** Returns true, because the identity shows that the client knows the password. */
    @Override
    public boolean expandsAuth() {
        return true;
    }

    @Override
    public String userName(String identity) {
        int colon = identity.indexOf(':');
        return colon < 0 ? identity : identity.substring(0, colon);
    }
}
