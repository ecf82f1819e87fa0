package io.zookit.pipeline.connection;

import io.zookit.model.Id;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Selects the {@link ConnectionProtocol} of each connection from its first frame. Called on the transport threads. */
public interface ProtocolSelector {
    /** Treats every peer as an ordinary client. */
    ProtocolSelector PLAIN = new ProtocolSelector() {};

    /**
     * The connect request of a connection.
     *
     * @param refusal why the connection must be closed, or {@code null} if it is admitted
     */
    record Selection(ConnectRequest request, @Nullable String refusal) {}

    /**
     * Completes the {@link Admission} of a connection, and sets its protocol. Called again if the request ring was full.
     *
     * @param rest the part of the first frame that follows the connect request
     * @throws io.zookit.wire.WireFormatException if the frame is malformed
     */
    default Selection select(ClientConnection connection, ConnectRequest request, JuteReader rest) {
        return new Selection(request, connection.input().admission().admit());
    }

    /** Returns whether a peer may connect for other clients, so that its own address is not limited before its first frame. */
    default boolean mayBeProxy(PeerFacts peer, Supplier<List<Id>> identities) {
        return false;
    }

    /** Sends the notices of the protocols that are due. Called on the state thread. */
    default void run(long nowMillis) {}

    /** Returns when the next notice is due, or {@link Long#MAX_VALUE}. Called on the state thread. */
    default long nextDeadlineMillis(long nowMillis) {
        return Long.MAX_VALUE;
    }
}
