package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.storage.LocalLog;
import io.zookit.zab.tracker.AdmissionRule;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a stranger from listing itself by a forged vote. A membership that this server could adopt or store counts only if it is signed with the
 * secret, or if the sender repeats it on a connection that this server has opened to its listed address. ZooKeeper responds to such a call too.
 */
final class VotedMembershipCheck {
    private static final int CALL_PAUSE_MILLIS = 100;

    private final NodeClock clock;
    private final ZabEffects effects;
    private final LocalLog log;
    private final AdmissionRule rule;
    private final MembershipTracker members;
    private final ListedServers listed;

    /** The time of each call that has no response yet, by server id. */
    private final Map<Long, Long> callMillis = new HashMap<>();

    private final Map<Long, VotedMembership> confirmed = new HashMap<>();

    VotedMembershipCheck(
            NodeClock clock,
            ZabEffects effects,
            LocalLog log,
            AdmissionRule rule,
            MembershipTracker members,
            ListedServers listed) {
        this.clock = clock;
        this.effects = effects;
        this.log = log;
        this.rule = rule;
        this.members = members;
        this.listed = listed;
    }

    /** Returns what counts of a vote. That of a voter counts whole or not at all, because an edit relies on its memberships. */
    Optional<ReceivedVote> check(long serverId, ReceivedVote vote) {
        VotedMembership theirs = vote.text().membership();
        if (theirs == null
                || !needsProof(theirs)
                || theirs.equals(confirmed.get(serverId))
                || rule.isSigned(vote.text().signedPart(), vote.text().signatures())) {
            return Optional.of(vote);
        }
        if (clock.nowMillis() >= callMillis.getOrDefault(serverId, Long.MIN_VALUE) + CALL_PAUSE_MILLIS) {
            listed.entriesOf(serverId).forEach(entry -> {
                callMillis.put(serverId, clock.nowMillis());
                effects.call(entry, ElectionNotification.inquiry(0));
            });
        }
        return members.isVoter(serverId) ? Optional.empty() : Optional.of(vote.withoutMembership());
    }

    /**
     * A member may have missed the first protected transaction, so it checks from the start of the rule. A server without data cannot even know of
     * that start, and checks the memberships that would list a further address.
     */
    private boolean needsProof(VotedMembership theirs) {
        if (!members.reconfigEnabled() || !rule.isEnabled()) {
            return false;
        }
        List<MembershipText> offered = new ArrayList<>(theirs.known().all());
        if (theirs.active().version() > members.active().version()) {
            offered.add(theirs.active().toText());
        }
        return rule.state().started()
                ? !offered.isEmpty()
                : log.lastZxid() == 0
                        && offered.stream()
                                .flatMap(membership -> membership.servers().values().stream())
                                .anyMatch(this::isUnlisted);
    }

    private boolean isUnlisted(ServerLine entry) {
        return listed.entriesOf(entry.id()).noneMatch(own -> own.addresses().equals(entry.addresses()));
    }

    /** Records the response to a call, and returns whether it takes the place of a vote that did not count. */
    boolean confirms(long serverId, ReceivedVote response) {
        VotedMembership theirs = response.text().membership();
        boolean awaited = callMillis.remove(serverId) != null;
        if (awaited && theirs != null) {
            confirmed.put(serverId, theirs);
        }
        return awaited;
    }
}
