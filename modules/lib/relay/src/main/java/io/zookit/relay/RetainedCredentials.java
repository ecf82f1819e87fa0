package io.zookit.relay;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The bodies of the accepted auth packets that must be sent again on a new connection. A member responds to credentials that expire with a
 * negative <em>renewal key</em>, which is equal for all that grant the same identities. Only the latest body with each key is kept, so the
 * renewals of a token do not accumulate. Not thread-safe.
 */
public final class RetainedCredentials {
    /** A connection cannot have more identities, so the oldest keys beyond this number belong to expired credentials. */
    private static final int KEYS_MAX = 1_000;

    /** @param key the renewal key, or 0 */
    private record Entry(byte[] body, long key) {}

    /** By content, in the order of sending. */
    private final Map<ByteBuffer, Entry> entries = new LinkedHashMap<>(2);

    private final Map<Long, ByteBuffer> latest = new LinkedHashMap<>(2);
    private long bytes;

    /** Creates an empty set. */
    public RetainedCredentials() {}

    /**
     * Records an accepted auth packet, whether it is new or was sent again.
     *
     * @param body the body, which must not be modified afterwards
     * @param renewalKey the zxid field of the response
     */
    public void accepted(byte[] body, long renewalKey) {
        ByteBuffer content = ByteBuffer.wrap(body);
        remove(content);
        long key = Math.min(0, renewalKey);
        if (latest.containsKey(key)) {
            remove(latest.get(key));
        }
        entries.put(content, new Entry(body, key));
        bytes += Frames.heapBytes(body);
        if (key != 0) {
            latest.put(key, content);
        }
        if (latest.size() > KEYS_MAX) {
            remove(latest.values().iterator().next());
        }
    }

    private void remove(ByteBuffer content) {
        Entry removed = entries.remove(content);
        if (removed != null) {
            latest.remove(removed.key());
            bytes -= Frames.heapBytes(removed.body());
        }
    }

    /** Returns the bodies, in the order in which to send them. */
    public List<byte[]> bodies() {
        return entries.values().stream().map(Entry::body).toList();
    }

    void clear() {
        entries.clear();
        latest.clear();
        bytes = 0;
    }

    long bytes() {
        return bytes;
    }
}
