package io.zookit.replication;

/**
 * Supplies the operator's confirmation that a server may start empty. Only the operator can know whether a server without data is
 * new or has lost its data.
 */
public interface MissingData {
    /** Returns whether the operator has confirmed that this server may start without data, because none was lost. */
    boolean isExpected();

    /** Called when this server is synchronized with the ensemble, which ends the operator's confirmation. */
    void isOver();

    /** Lets the simulator check each refusal of a leader that lacks this server's data. */
    default void isElsewhere(String reason) {}
}
