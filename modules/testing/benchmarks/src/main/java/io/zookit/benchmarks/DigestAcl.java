package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

/** The ACL of {@link Workload#DIGEST}: 20 {@code digest} entries with user names of equal length. The driver is the last user. */
final class DigestAcl {
    private static final int ENTRIES = 20;

    private DigestAcl() {}

    /** Authenticates a connection, and sets the ACL on its znodes. */
    static void protect(ClientSocket socket, int connection, ZnodeRange znodes) throws IOException {
        List<String> ids = IntStream.rangeClosed(1, ENTRIES)
                .mapToObj(user -> name(user) + ":" + hash(credentials(user)))
                .toList();
        socket.send(RequestFrames.digestLogin(credentials(ENTRIES)));
        socket.receiveSuccess();
        for (int index = 0; index < znodes.count(); index++) {
            socket.call(RequestFrames.setDigestAcl(LoadPaths.znode(connection, znodes.at(index)), ids));
        }
    }

    private static String name(int user) {
        return "application-" + (100 + user);
    }

    private static String credentials(int user) {
        return name(user) + ":password";
    }

    private static String hash(String credentials) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(credentials.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java runtime has SHA-1", impossible);
        }
    }
}
