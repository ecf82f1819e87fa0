package org.apache.zookeeper.server.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * Generates the id for a digest ACL or for {@code zookeeper.DigestAuthenticationProvider.superDigest}, under Apache
 * ZooKeeper's class name.
 */
public final class DigestAuthenticationProvider {
    private DigestAuthenticationProvider() {}

    /** Prints {@code user:password->user:digest} for each argument {@code user:password}. */
    public static void main(String[] args) throws NoSuchAlgorithmException {
        String algorithm = System.getProperty("zookeeper.DigestAuthenticationProvider.digestAlg", "SHA1");
        for (String arg : args) {
            System.out.println(arg + "->" + generateDigest(arg, algorithm));
        }
    }

    /** Returns {@code user:digest} for {@code user:password}. */
    public static String generateDigest(String credentials, String algorithm) throws NoSuchAlgorithmException {
        byte[] digest = MessageDigest.getInstance(algorithm).digest(credentials.getBytes(StandardCharsets.UTF_8));
        return credentials.split(":", 2)[0] + ":" + Base64.getEncoder().encodeToString(digest);
    }
}
