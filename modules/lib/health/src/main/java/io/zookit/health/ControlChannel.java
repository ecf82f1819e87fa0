package io.zookit.health;

import io.zookit.wire.JuteReader;

/** Sends {@linkplain io.zookit.wire.ControlRequest control requests} in one client session. */
@FunctionalInterface
public interface ControlChannel {
    /** Sends a request and returns the body of its response. Throws an unchecked exception of the implementation's choice if the request fails. */
    JuteReader send(int action, long argument, byte[] payload);
}
