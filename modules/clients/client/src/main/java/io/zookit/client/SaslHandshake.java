package io.zookit.client;

import io.zookit.client.security.Login;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Encodes the SASL exchange of one connection. Its requests are sent one at a time, before all others. */
final class SaslHandshake {
    private static final int ROOM = 64;

    private final Login login;
    private String failure = "";
    private boolean isRejected;

    SaslHandshake(Login login) {
        this.login = login;
    }

    /** Returns why authentication failed, or an empty string if it has not failed. */
    String failure() {
        return failure;
    }

    /** Returns whether the {@link #failure} is the server's rejection of the credentials. */
    boolean isRejected() {
        return isRejected;
    }

    /** Returns the body of the first request, or {@code null} if there is none. */
    byte @Nullable [] first() {
        return body(login::begin);
    }

    /**
     * Returns the body of the next request.
     *
     * @param answer the response to the previous request, including its header
     * @return {@code null} if the exchange is over; it has succeeded unless there is a {@link #failure}
     */
    byte @Nullable [] next(JuteReader answer) {
        answer.readInt();
        answer.readLong();
        if (answer.readInt() != 0) {
            isRejected = true;
            failure = "the server rejected the SASL login; see the server log";
            return null;
        }
        byte[] token = answer.readBuffer();
        return body(() -> login.next(token));
    }

    private interface Step {
        byte @Nullable [] token() throws IOException;
    }

    private byte @Nullable [] body(Step step) {
        try {
            byte[] token = step.token();
            if (token == null) {
                return null;
            }
            JuteWriter body = new JuteWriter(ROOM + token.length);
            body.writeBuffer(token);
            return body.toByteArray();
        } catch (IOException local) {
            failure = String.valueOf(local.getMessage());
            return null;
        }
    }
}
