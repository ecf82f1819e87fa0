package io.zookit.session;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The transitions of a {@link Session}. Nothing else changes its state, its connection or its lease.
 *
 * <p>A request starts only if its connection has not been fenced and is attached or retained in the server's current
 * term ({@link Session#accepts}). It gets a response only if it arrived within the lease ({@link Session#hasLeaseAt}).
 * Under leaders with <em>session fencing</em>, which log each reconnect as a <em>move</em> transaction and grant
 * leases, these two checks and the table give three guarantees.
 *
 * <ol>
 *   <li><b>A write of an old connection executes before the move, or never.</b> The new server fences its own old
 *       connections before it sends the move (MOVE_REQUESTED), and messages to the leader stay in order. From
 *       MOVE_PROPOSED on, the leader rejects writes from all other servers, which fence their connections at
 *       MOVE_APPLIED. The new connection is ATTACHED only after that, so it sees those writes.
 *   <li><b>After an election, a session has at most one connection in the ensemble.</b> The new term stops all
 *       connections, and only RETAIN lets one continue. For a global session that requires ROLE_STARTED, by which
 *       every committed move has fenced its predecessors. An uncommitted move has attached nothing, and a local
 *       session cannot move.
 *   <li><b>A response shows that the session lives for two thirds of its timeout after the request arrived.</b> Lock
 *       holders rely on this. GRANT counts less than one third from a time before the leader restarted the timeout,
 *       and follows a commit or a confirmation by a quorum, which a partitioned server or a replaced leader cannot
 *       get. Leases outlast an election, because a new leader restarts all timeouts. EXPIRED revokes the lease, and
 *       a closing session gets no renewal.
 * </ol>
 */
final class SessionTransitions {
    /** The first matching row applies, and an event without one is ignored. {@code *} is any, {@code -} unchanged. */
    private static final Map<SessionEvent, Map<SessionState, Transition>> TABLE = parse("""
            event                     from                            to                 connection  lease

            ATTACHED                  LOCAL,LOCAL_CLOSED              -                  ATTACH      WAIVE
            ATTACHED                  *                               -                  ATTACH      GRANT
            ATTACHED_UNFENCED         *                               -                  ATTACH      WAIVE
            DISCONNECTED              *                               -                  DETACH      -

            MOVE_REQUESTED            *                               -                  FENCE       -
            MOVE_PROPOSED             *                               -                  FENCE       -
            MOVE_APPLIED              *                               -                  FENCE       -

            LEASE_RENEWED             UPGRADING,GLOBAL                -                  -           GRANT

            UPGRADE_REQUESTED         LOCAL                           UPGRADING          -           -
            UPGRADE_APPLIED           LOCAL,UPGRADING                 GLOBAL             -           REVOKE
            UPGRADE_APPLIED           LOCAL_CLOSED,UPGRADING_CLOSING  CLOSING            -           REVOKE
            UPGRADE_APPLIED_UNFENCED  LOCAL,UPGRADING                 GLOBAL             -           -
            UPGRADE_APPLIED_UNFENCED  LOCAL_CLOSED,UPGRADING_CLOSING  CLOSING            -           -
            UPGRADE_LOST              UPGRADING,UPGRADING_CLOSING     LOCAL              -           WAIVE

            CLOSE_REQUESTED           LOCAL                           LOCAL_CLOSED       -           -
            CLOSE_REQUESTED           UPGRADING                       UPGRADING_CLOSING  -           -
            CLOSE_REQUESTED           GLOBAL                          CLOSING            -           -
            EXPIRED                   LOCAL                           LOCAL_CLOSED       -           -
            EXPIRED                   UPGRADING                       UPGRADING_CLOSING  -           REVOKE
            EXPIRED                   GLOBAL                          CLOSING            -           REVOKE

            ROLE_ENDED                UPGRADING_CLOSING               UPGRADING          -           -
            ROLE_ENDED                CLOSING                         GLOBAL             -           -
            ROLE_STARTED              LOCAL,LOCAL_CLOSED,GLOBAL       -                  RETAIN      -
            ROLE_STARTED_AFTER_GAP    LOCAL,LOCAL_CLOSED              -                  RETAIN      -
            """);

    enum ConnectionEffect {
        UNCHANGED,
        /** No connection so far may start another request, not even one that is already queued. */
        FENCE,
        /** Fences, and then lets the new connection start requests in the current term. */
        ATTACH,
        /** The session has no connection, but the queued requests of the last one may still start. */
        DETACH,
        /** The attached connection may start requests in the new term. */
        RETAIN
    }

    enum LeaseEffect {
        UNCHANGED,
        /** The lease counts from the connect request, or from the activity that the leader has confirmed. */
        GRANT,
        /** Requests wait for the next renewal. */
        REVOKE,
        /** Responses need no lease. */
        WAIVE
    }

    record Transition(SessionState to, ConnectionEffect connection, LeaseEffect lease) {}

    private SessionTransitions() {}

    /** Returns the transition for an event, or {@code null} if the event is ignored in that state. */
    static @Nullable Transition find(SessionState from, SessionEvent event) {
        return TABLE.getOrDefault(event, Map.of()).get(from);
    }

    private static Map<SessionEvent, Map<SessionState, Transition>> parse(String text) {
        Map<SessionEvent, Map<SessionState, Transition>> table = new EnumMap<>(SessionEvent.class);
        for (String row : text.lines().skip(1).filter(line -> !line.isEmpty()).toList()) {
            String[] cells = row.split(" +", -1);
            var byState =
                    table.computeIfAbsent(SessionEvent.valueOf(cells[0]), event -> new EnumMap<>(SessionState.class));
            for (SessionState from : states(cells[1])) {
                byState.putIfAbsent(
                        from,
                        new Transition(
                                cell(cells[2], from),
                                cell(cells[3], ConnectionEffect.UNCHANGED),
                                cell(cells[4], LeaseEffect.UNCHANGED)));
            }
        }
        return table;
    }

    private static List<SessionState> states(String cell) {
        return cell.equals("*")
                ? List.of(SessionState.values())
                : Stream.of(cell.split(",", -1)).map(SessionState::valueOf).toList();
    }

    private static <E extends Enum<E>> E cell(String cell, E unchanged) {
        return cell.equals("-") ? unchanged : Enum.valueOf(unchanged.getDeclaringClass(), cell);
    }
}
