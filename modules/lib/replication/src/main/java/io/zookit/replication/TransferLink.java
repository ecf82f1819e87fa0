package io.zookit.replication;

/**
 * The operations that transfer snapshots and log ranges over the connection between a leader and a learner. Called on
 * the event loop, unless a method states otherwise.
 */
public interface TransferLink {
    /** Returns a description of the peer for log messages. */
    Object peer();

    /** Queues a bulk transfer, in order with the other messages on this link. */
    void send(Outgoing source);

    /** Sets the consumer of the stream that follows the SNAP packet just received. */
    void receive(Incoming streamConsumer);

    /** Signals that the consumer is ready to finish; {@link Incoming#end} follows. Thread-safe. */
    void proceed();
}
