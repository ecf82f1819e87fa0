package io.zookit.wire;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The bodies of the accepted auth packets that must be sent again on a new connection. A member responds to credentials that expire with a
 * negative <em>renewal key</em>, which is equal for all that grant the same identities. Only the latest few bodies with each key are kept,
 * so the renewals of a token do not accumulate. Not thread-safe.
 */
public final class RetainedCredentials {
    /** More than one, because a later token may expire sooner, and all tokens that grant no identity yet have one key. */
    private static final int PER_KEY_MAX = 8;

    /** Bounds the credentials that expire, even if each has other identities. A connection cannot have more identities. */
    private static final int EXPIRING_MAX = 1_000;

    /** By content, in the order of their first acceptance. */
    private final Map<ByteBuffer, byte[]> bodies = new LinkedHashMap<>(2);

    /** The renewal keys of the bodies that have one, oldest first. */
    private final Map<ByteBuffer, Long> keys = new LinkedHashMap<>(2);

    private long bytes;

    /** Creates an empty set. */
    public RetainedCredentials() {}

    /** Returns the body of an auth packet. */
    public static byte[] body(String scheme, byte[] secret) {
        JuteWriter body = new JuteWriter(64 + secret.length);
        body.writeInt(0);
        body.writeString(scheme);
        body.writeBuffer(secret);
        return body.toByteArray();
    }

    /**
     * Records an accepted auth packet, whether it is new or was sent again.
     *
     * @param body the body, which must not be modified afterwards
     * @param renewalKey the zxid field of the response
     */
    public void accepted(byte[] body, long renewalKey) {
        ByteBuffer content = ByteBuffer.wrap(body);
        if (bodies.putIfAbsent(content, body) == null) {
            bytes += body.length;
        }
        // A body keeps its first key. A member that lacks a signing key reports the same key for unrelated tokens.
        if (renewalKey >= 0 || keys.putIfAbsent(content, renewalKey) != null) {
            return;
        }
        List<ByteBuffer> renewals = keys.entrySet().stream()
                .filter(entry -> entry.getValue() == renewalKey)
                .map(Map.Entry::getKey)
                .toList();
        if (renewals.size() > PER_KEY_MAX) {
            remove(renewals.get(0));
        } else if (keys.size() > EXPIRING_MAX) {
            remove(keys.keySet().iterator().next());
        }
    }

    private void remove(ByteBuffer content) {
        keys.remove(content);
        bytes -= Objects.requireNonNull(bodies.remove(content)).length;
    }

    /** Returns the bodies, in the order in which to send them. */
    public List<byte[]> bodies() {
        return List.copyOf(bodies.values());
    }

    /** Removes all bodies. */
    public void clear() {
        bodies.clear();
        keys.clear();
        bytes = 0;
    }

    /** Returns the size of the bodies, plus the given overhead for each. */
    public long heapBytes(int entryBytes) {
        return bytes + (long) entryBytes * bodies.size();
    }
}
