package io.zookit.simulator;

import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.wire.ServerLine;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The initial membership and the timing settings of the simulated ensemble. Ticks are short so that a brief run covers
 * many timeouts.
 */
final class Ensemble {
    static final int TICK_MILLIS = 100;
    static final int INIT_LIMIT_TICKS = 20;
    static final int SYNC_LIMIT_TICKS = 8;
    /**
     * The bounds of the backoff between the election notifications of a LOOKING server. They are scaled down to match
     * the short ticks; otherwise a server would notice too late that the ensemble has recovered.
     */
    private static final int NOTIFICATION_MILLIS_MIN = 200;

    static final int NOTIFICATION_MILLIS_MAX = 30 * TICK_MILLIS;
    private static final int HISTORY_BYTES_MAX = 1 << 20;

    /** Small enough for a stalled disk to fill the backlog, whose limit is derived from it. */
    private static final int SMALL_HISTORY_BYTES_MAX = 512;

    /** The limit for the backlog and for the lag of a learner, in a run with a small history. */
    static final int SMALL_LINK_BYTES_MAX = 8 * SMALL_HISTORY_BYTES_MAX;

    private static final int QUORUM_PORT = 2888;
    private static final int ELECTION_PORT = 3888;

    private Ensemble() {}

    static Membership membership(SimulationOptions options) {
        SortedMap<Long, Boolean> roles = new TreeMap<>();
        for (long id = 1; id <= options.servers(); id++) {
            roles.put(id, id <= options.voters());
        }
        return membership(roles);
    }

    /**
     * Creates a membership.
     *
     * @param voters whether each server is a voter, by id
     */
    static Membership membership(SortedMap<Long, Boolean> voters) {
        return membership(voters, "");
    }

    /** Creates a membership whose host names end with a domain. The simulated network connects servers by their ids. */
    static Membership membership(SortedMap<Long, Boolean> voters, String domain) {
        SortedMap<Long, ServerLine> members = new TreeMap<>();
        voters.forEach((id, votes) -> {
            ServerLine.Address address = new ServerLine.Address("machine" + id + domain, QUORUM_PORT, ELECTION_PORT);
            members.put(id, new ServerLine(id, List.of(address), votes, "", ""));
        });
        return new Membership(0, members, new TreeMap<>(), new TreeMap<>());
    }

    static ZabSettings settings(long id, SimulationOptions options) {
        ZabSettings settings = ZabSettings.of(id, TICK_MILLIS, INIT_LIMIT_TICKS, SYNC_LIMIT_TICKS)
                .withNotifications(NOTIFICATION_MILLIS_MIN, NOTIFICATION_MILLIS_MAX)
                .withHistory(
                        options.historyTransactions(),
                        options.has(Feature.SMALL_HISTORY) ? SMALL_HISTORY_BYTES_MAX : HISTORY_BYTES_MAX,
                        options.logSyncTransactions())
                .withHeartbeatTimeout(Failovers.heartbeatTimeoutMillis(options, id))
                .withObserverMasters(options.has(Feature.OBSERVER_MASTERS))
                .withReconfig(options.faults().contains(Fault.RECONFIG));
        return options.has(Feature.SMALL_HISTORY)
                ? settings.withBounds(SMALL_LINK_BYTES_MAX, settings.limits().counterMax())
                : settings;
    }
}
