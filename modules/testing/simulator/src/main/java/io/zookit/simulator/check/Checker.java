package io.zookit.simulator.check;

import io.zookit.model.Id;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.QuorumMessage;
import org.jspecify.annotations.Nullable;

/**
 * Checks one invariant. Receives simulation events and throws a {@link Violation} if the events break the invariant.
 * Implementations override only the methods that they need.
 */
public interface Checker {
    /** A server appends a transaction after {@code previousZxid}. The transaction may not be durable yet. */
    default void appended(ServerView server, long previousZxid, long zxid) {}

    /** A server starts to lead a new epoch. */
    default void leads(ServerView server, long epoch) {}

    /** A server sends a message to its leader or learner. */
    default void sends(ServerView server, long link, QuorumMessage message) {}

    /** A message leaves a server. These events occur in wire order. */
    default void transmits(ServerView server, long link, QuorumMessage message) {}

    /** A server closes a link with a leader or learner. */
    default void closes(ServerView server, long link, String reason) {}

    /** A leader proposes a transaction. */
    default void proposes(ServerView server, StoredTxn txn) {}

    /** A server is still leading after a timer tick. */
    default void leadsOn(ServerView server) {}

    /** Reports the resources that a server holds after handling an event. */
    default void holds(ServerView server, HeldResources holdings) {}

    /** Marks the start or end of a phase in which only the links of a minority of the servers fail. */
    default void minorityFlaps(boolean begins) {}

    /** A server receives a message from its leader or learner. */
    default void receives(ServerView server, long link, QuorumMessage message) {}

    /** A server has applied a transaction; {@code isNew} is true if it is the first server to do so. */
    default void applied(ServerView server, StoredTxn txn, LoggedTxn logged, long digest, boolean isNew) {}

    /** A server has loaded a snapshot. */
    default void loaded(ServerView server, long zxid) {}

    /** A server reports its epochs as saved. */
    default void epochsSaved(ServerView server, long current) {}

    /** A server reports its log as truncated. */
    default void truncated(ServerView server, long zxid) {}

    /** A server is about to discard its history after the zxid, at its leader's request. */
    default void givesUpAfter(ServerView server, long zxid) {}

    /** A server rejects a leader or another voter in order to protect its own history. */
    default void keepsHistory(ServerView server, String reason) {}

    /** A server has lost all its data. */
    default void wiped(ServerView server) {}

    /** A server replaces data that it cannot trust with an empty history. */
    default void setsDataAside(ServerView server) {}

    /** An operator has run {@code resync}, which withdraws a server's promises above an epoch. */
    default void resynchronized(ServerView server, long acceptedEpoch) {}

    /** A server was started from its disk. */
    default void started(ServerView server) {}

    /**
     * Reports the data that a server would recover before and after one of its files is corrupted.
     *
     * @param after {@code null} if the server would refuse to start
     */
    default void damaged(ServerView server, String file, StoredDataView before, @Nullable StoredDataView after) {}

    /**
     * A client received an access decision.
     *
     * @param zxid the zxid of the state on which the decision was based
     * @param permission one of {@link io.zookit.model.Permissions}
     */
    default void decided(String path, long zxid, int permission, Id identity, boolean allowed) {}

    /** A leader registered activity of a session. */
    default void touched(ServerView server, long sessionId, long trueMicros) {}

    /** A server expires an idle session. */
    default void expires(ServerView server, long sessionId, int timeoutMillis, long trueMicros) {}
}
