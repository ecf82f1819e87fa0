package io.zookit.zab.tracker;

import io.zookit.wire.MemberInfo;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The last known state of every member. The leader collects the states and distributes them to its learners. The
 * directory is kept across role changes, so a new leader still has the last state of members that are down.
 */
public final class MemberDirectory {
    private final ZabSettings settings;
    private final ZabEffects effects;
    private final MembershipTracker members;
    private final Map<Long, MemberInfo> others = new TreeMap<>();
    private SortedMap<String, String> attributes = Collections.emptySortedMap();

    public MemberDirectory(ZabSettings settings, ZabEffects effects, MembershipTracker members) {
        this.settings = settings;
        this.effects = effects;
        this.members = members;
    }

    /** Returns whether this server offers heartbeats, member reports and leader transfer. */
    public boolean supervises() {
        return settings.supervises();
    }

    public MemberInfo own() {
        return new MemberInfo(members.self(), true, Math.max(settings.timing().heartbeat(), 0), attributes);
    }

    public void ownAttributes(SortedMap<String, String> attributes) {
        this.attributes = attributes;
    }

    /** Records the state that a learner has reported about itself. */
    public void update(long serverId, MemberInfo state) {
        others.put(serverId, new MemberInfo(serverId, false, state.heartbeatTimeoutMillis(), state.attributes()));
    }

    /** Forgets a member that has connected without the extension, for example after a downgrade. */
    public void forget(long serverId) {
        others.remove(serverId);
    }

    /** Replaces all states with those from the leader. */
    public void replace(List<MemberInfo> states) {
        others.clear();
        states.forEach(state -> others.put(state.serverId(), state));
    }

    /**
     * Records the leader's learners, and forgets the servers that are neither learners nor members.
     *
     * @param serving the learners that are synchronized
     * @param linked all learners
     */
    public void learners(Set<Long> serving, Set<Long> linked) {
        others.keySet()
                .removeIf(id -> !linked.contains(id) && members.active().member(id) == null && !members.isVoter(id));
        serving.forEach(id -> others.putIfAbsent(id, MemberInfo.unknown(id)));
        others.replaceAll((id, state) -> state.withConnected(serving.contains(id)));
    }

    /** Returns the states of all members and of the connected servers that are not members yet, ordered by server id. */
    public List<MemberInfo> states() {
        SortedSet<Long> ids = new TreeSet<>(members.active().members().keySet());
        ids.addAll(members.voters());
        ids.add(members.self());
        others.values().stream().filter(MemberInfo::connected).forEach(state -> ids.add(state.serverId()));
        List<MemberInfo> states = new ArrayList<>();
        ids.forEach(id -> states.add(stateOf(id)));
        return states;
    }

    /** Returns the voters that the leader has reported as disconnected, or none if it has thereby reported the loss of its quorum. */
    public Set<Long> disconnectedVoters() {
        Set<Long> missing = members.voters();
        missing.removeIf(id -> stateOf(id).connected());
        return members.quorum().holds(id -> !missing.contains(id)) ? missing : Set.of();
    }

    private MemberInfo stateOf(long serverId) {
        return serverId == members.self() ? own() : others.getOrDefault(serverId, MemberInfo.unknown(serverId));
    }

    /** Returns the longest heartbeat timeout of the voters, or 0 unless every voter is known to have heartbeats enabled. */
    public int commonHeartbeatTimeoutMillis() {
        int longest = 0;
        for (long voter : members.voters()) {
            int timeoutMillis = stateOf(voter).heartbeatTimeoutMillis();
            if (timeoutMillis == 0) {
                return 0;
            }
            longest = Math.max(longest, timeoutMillis);
        }
        return longest;
    }

    /** Reports the states to the replica. */
    public void report() {
        effects.membersReported(states(), members.active());
    }
}
