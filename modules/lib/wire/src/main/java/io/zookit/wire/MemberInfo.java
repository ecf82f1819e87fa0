package io.zookit.wire;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of an ensemble member, as it is exchanged between a leader and its learners.
 *
 * @param serverId the server id
 * @param connected whether the member is the leader or is synchronized with it
 * @param heartbeatTimeoutMillis the member's configured heartbeat timeout; 0 if it has disabled or lacks heartbeats
 * @param attributes the values that the member publishes
 */
public record MemberInfo(
        long serverId, boolean connected, int heartbeatTimeoutMillis, SortedMap<String, String> attributes) {
    private static final int ATTRIBUTES_MAX = 64;
    private static final int ATTRIBUTE_CHARS_MAX = 256;
    private static final int SMALLEST_ATTRIBUTE_BYTES = 8;

    /** Returns the state of a member that has reported nothing. */
    public static MemberInfo unknown(long serverId) {
        return new MemberInfo(serverId, false, 0, Collections.emptySortedMap());
    }

    /**
     * Returns an immutable, sorted copy of attributes.
     *
     * @throws IllegalArgumentException if there are more than 64, or a key or value is longer than 256 characters
     */
    public static SortedMap<String, String> validate(Map<String, String> attributes) {
        if (attributes.size() > ATTRIBUTES_MAX) {
            throw new IllegalArgumentException(
                    "A member has " + attributes.size() + " attributes; the limit is " + ATTRIBUTES_MAX);
        }
        attributes.forEach((key, value) -> {
            if (Math.max(key.length(), value.length()) > ATTRIBUTE_CHARS_MAX) {
                throw new IllegalArgumentException(
                        "A member attribute is longer than " + ATTRIBUTE_CHARS_MAX + " characters");
            }
        });
        return Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
    }

    /** Returns a copy with another connection state. */
    public MemberInfo withConnected(boolean connected) {
        return new MemberInfo(serverId, connected, heartbeatTimeoutMillis, attributes);
    }

    static MemberInfo read(JuteReader reader) {
        long serverId = reader.readLong();
        boolean connected = reader.readBoolean();
        int timeoutMillis = Math.max(reader.readInt(), 0);
        int count = reader.readVectorCount(SMALLEST_ATTRIBUTE_BYTES);
        Map<String, String> attributes = new TreeMap<>();
        for (int i = 0; i < Math.min(count, ATTRIBUTES_MAX + 1); i++) {
            String key = reader.readString();
            String value = reader.readString();
            if (key == null || value == null || attributes.put(key, value) != null) {
                throw new WireFormatException("A member attribute is null or repeated");
            }
        }
        try {
            return new MemberInfo(serverId, connected, timeoutMillis, validate(attributes));
        } catch (IllegalArgumentException tooLarge) {
            throw new WireFormatException(String.valueOf(tooLarge.getMessage()));
        }
    }

    void write(JuteWriter writer) {
        writer.writeLong(serverId);
        writer.writeBoolean(connected);
        writer.writeInt(heartbeatTimeoutMillis);
        writer.writeInt(attributes.size());
        attributes.forEach((key, value) -> {
            writer.writeString(key);
            writer.writeString(value);
        });
    }
}
