package io.zookit.pipeline.member.session;

import io.zookit.session.SessionState;
import org.jspecify.annotations.Nullable;

/**
 * The facts that decide how a server handles a request to resume a session.
 *
 * @param known the session's state on this server, or {@code null} if it has no such session
 * @param local whether the session is known to this server only
 * @param opening whether the session's creation or upgrade is proposed, but not applied
 * @param issuedHere whether this server has issued the session id
 * @param conditional whether the request is a relay's conditional move
 */
record Resumption(
        @Nullable SessionState known,
        boolean local,
        boolean opening,
        boolean issuedHere,
        boolean validPassword,
        boolean conditional) {

    /** What the server does. */
    enum Action {
        /** Closes the connection without a response, so that the client tries another server. */
        CLOSE,
        /** Reports the session as expired. */
        REFUSE,
        CONDITIONAL_MOVE,
        /** Attaches the connection without a request to the leader. */
        ATTACH,
        /** Logs the reconnect. */
        MOVE,
        AWAIT_CREATION,
        /** Sends the request to a leader that does not log reconnects. */
        REVALIDATE,
        AWAIT_CLOSE
    }

    /**
     * The role and the settings of the server.
     *
     * @param logsMoves whether the leader logs reconnects
     * @param opensLocal whether new sessions are local
     */
    record Server(boolean shadow, boolean readOnly, boolean logsMoves, boolean forwards, boolean opensLocal) {}

    Action actionOn(Server server) {
        if (server.shadow() && (!issuedHere || conditional)) {
            // The session may be alive in the ensemble.
            return Action.CLOSE;
        } else if (server.shadow() && !local) {
            return Action.REFUSE;
        } else if (server.readOnly() && !(validPassword && local)) {
            // The session may still be alive on servers that have a leader.
            return Action.CLOSE;
        } else if (!validPassword || known == SessionState.LOCAL_CLOSED) {
            return Action.REFUSE;
        } else if (conditional) {
            return Action.CONDITIONAL_MOVE;
        } else if (local) {
            return Action.ATTACH;
        } else if (server.logsMoves() && (known != null || opening || !server.opensLocal())) {
            // With local sessions, an unknown id is probably one that has ended, and is not worth a transaction.
            return Action.MOVE;
        } else if (opening) {
            // A leader that has not received an upgrade yet would report the session as expired.
            return Action.AWAIT_CREATION;
        } else if (server.forwards()) {
            return Action.REVALIDATE;
        } else if (known == null) {
            return Action.REFUSE;
        }
        // A leader that does not know yet that it was replaced may propose an expiry that never commits.
        return known == SessionState.CLOSING ? Action.AWAIT_CLOSE : Action.ATTACH;
    }
}
