package io.zookit.spi.consensus;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes the channel messages that renew leases, which are time-limited permissions to serve a session. */
public interface LeaseMessages {

    /** The type of a lease renewal, which every leader with session fencing accepts. */
    int TYPE = 1002;

    /** Encodes the request to renew the leases of these sessions. */
    static ChannelMessage request(List<TouchedSession> sessions) {
        ByteBuffer body = ByteBuffer.allocate(sessions.size() * (Long.BYTES + Integer.BYTES));
        sessions.forEach(session -> body.putLong(session.sessionId()).putInt(session.timeoutMillis()));
        return new ChannelMessage(TYPE, body.array());
    }

    /** Decodes a {@link #request}. */
    static List<TouchedSession> sessions(ChannelMessage request) {
        List<TouchedSession> sessions = new ArrayList<>();
        for (ByteBuffer body = body(request); body.hasRemaining(); ) {
            sessions.add(new TouchedSession(body.getLong(), body.getInt()));
        }
        return sessions;
    }

    /** Encodes a response with the ids of the sessions that were not renewed. */
    static ChannelMessage response(List<Long> refused) {
        ByteBuffer body = ByteBuffer.allocate(refused.size() * Long.BYTES);
        refused.forEach(body::putLong);
        return new ChannelMessage(TYPE, body.array());
    }

    /** Decodes a {@link #response}. */
    static List<Long> refused(ChannelMessage response) {
        List<Long> refused = new ArrayList<>();
        for (ByteBuffer body = body(response); body.hasRemaining(); ) {
            refused.add(body.getLong());
        }
        return refused;
    }

    private static ByteBuffer body(ChannelMessage message) {
        if (message.type() != TYPE) {
            throw new IllegalArgumentException("A message of type " + message.type() + " is not a lease message");
        }
        return ByteBuffer.wrap(message.body());
    }
}
