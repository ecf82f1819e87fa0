package io.zookit.console;

import io.zookit.spi.Settings;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * The users that may log in. The configuration must list them, because the {@code digest} scheme accepts any user name
 * and password and merely derives an identity from them.
 *
 * @param ids {@code user:hash}, as in ACLs
 * @param algorithm the message digest algorithm of the hashes
 */
record Users(List<String> ids, String algorithm) {
    /**
     * Reads the users from the settings.
     *
     * @throws io.zookit.spi.SettingException if an entry is not a digest id
     */
    static Users of(Settings settings) {
        String algorithm = settings.text("algorithm").orElseThrow();
        String text = settings.text("users").orElse("");
        if (text.isBlank()) {
            // Return early, because loading the first message digest would slow down startup.
            return new Users(List.of(), algorithm);
        }
        int hashBytes;
        try {
            hashBytes = MessageDigest.getInstance(algorithm).getDigestLength();
        } catch (NoSuchAlgorithmException unknown) {
            throw settings.invalid(
                    "algorithm", "expected a message digest of this Java runtime, such as SHA1 or SHA-256");
        }
        List<String> ids = Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(id -> !id.isEmpty())
                .toList();
        if (!ids.stream().allMatch(id -> isId(id, hashBytes))) {
            throw settings.invalid(
                    "users",
                    "expected digest ids, user:hash, separated by commas; a hash is base64 of " + hashBytes + " bytes");
        }
        return new Users(ids, algorithm);
    }

    private static boolean isId(String id, int hashBytes) {
        int colon = id.indexOf(':');
        try {
            return colon > 0 && Base64.getDecoder().decode(id.substring(colon + 1)).length == hashBytes;
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }

    /** Returns the user name from credentials of the form {@code user:password}. */
    static String name(String credentials) {
        int colon = credentials.indexOf(':');
        return colon < 0 ? credentials : credentials.substring(0, colon);
    }

    /** Returns whether the credentials belong to a configured user. Hashes are compared in constant time. */
    boolean have(String credentials) {
        byte[] id = id(credentials).getBytes(StandardCharsets.UTF_8);
        boolean known = false;
        for (String each : ids) {
            known |= MessageDigest.isEqual(id, each.getBytes(StandardCharsets.UTF_8));
        }
        return known;
    }

    private String id(String credentials) {
        byte[] hash = newDigest().digest(credentials.getBytes(StandardCharsets.UTF_8));
        return name(credentials) + ":" + Base64.getEncoder().encodeToString(hash);
    }

    /** Returns the length of the server's password hashes. */
    int hashBytes() {
        return newDigest().getDigestLength();
    }

    private MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException gone) {
            throw new IllegalStateException("the message digest " + algorithm + " is no longer available", gone);
        }
    }
}
