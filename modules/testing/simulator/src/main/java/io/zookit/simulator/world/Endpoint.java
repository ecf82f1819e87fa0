package io.zookit.simulator.world;

/**
 * One end of a {@link SimulatedConnection}.
 *
 * @param <M> messages
 */
public interface Endpoint<M> {
    /** Receives the next message from the peer, in sending order. */
    void received(M message);

    /** Called when the connection ends, unless this end closed it or the connection is half-open. */
    void closed();
}
