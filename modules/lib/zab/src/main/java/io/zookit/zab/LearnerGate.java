package io.zookit.zab;

import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.tracker.AdmissionRule;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.AddressChallenge;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Withholds a learner's first message from the role until that learner has proved its membership, if the {@link AdmissionRule} demands that. The
 * learner passes by signing a nonce with the secret, or by returning a token that was sent to the address that is listed for its id. Learners that
 * need no proof yet are challenged too, so that the first protected transaction disconnects no member.
 */
final class LearnerGate {
    /** The least time between two rounds of calls, whatever strangers do. */
    private static final int CALL_PAUSE_MILLIS = 50;

    private static final class Applicant {
        private final long link;
        private final long id;
        private final long sinceMillis;

        /** Both are empty if the learner responds to no challenge. The token never travels to the learner on its link. */
        private String nonce = "";

        private String token = "";

        /** The first message, while the learner waits. */
        private @Nullable QuorumMessage withheld;

        private @Nullable AdmissionRefusal refusal;
        private boolean lacksSecret;
        private boolean passed;
        private List<ServerLine> entries = List.of();

        Applicant(long link, long id, long sinceMillis) {
            this.link = link;
            this.id = id;
            this.sinceMillis = sinceMillis;
        }
    }

    private final NodeClock clock;
    private final ZabEffects effects;
    private final AdmissionRule rule;
    private final MembershipTracker members;
    private final ListedServers listed;
    private final Roles roles;
    private final Map<Long, Applicant> applicants = new LinkedHashMap<>();
    private long nextRoundMillis = Long.MAX_VALUE;
    private long lastRoundMillis = Long.MIN_VALUE;

    LearnerGate(
            NodeClock clock,
            ZabEffects effects,
            AdmissionRule rule,
            MembershipTracker members,
            ListedServers listed,
            Roles roles) {
        this.clock = clock;
        this.effects = effects;
        this.rule = rule;
        this.members = members;
        this.listed = listed;
        this.roles = roles;
    }

    /** Handles a message on a link that a learner has opened. */
    void received(long link, QuorumMessage message) {
        Applicant applicant = applicants.get(link);
        if (applicant == null) {
            introduced(link, message);
        } else if (message instanceof QuorumMessage.Proof proof) {
            verify(applicant, proof);
        } else if (applicant.withheld == null) {
            roles.received(link, message);
        } else if (roles.hasLearner(link)) {
            roles.dropLearner(link, "sent " + message.getClass().getSimpleName() + " before it was admitted");
        }
    }

    private void introduced(long link, QuorumMessage message) {
        LearnerInfo info = LearnerInfo.in(message);
        if (info != null && roles.hasLearner(link)) {
            forgetClosed();
            Applicant applicant = new Applicant(link, info.serverId(), clock.nowMillis());
            applicants.put(link, applicant);
            if (rule.isSupported() && info.provesMembership()) {
                applicant.nonce = effects.newNonce();
                applicant.token = effects.newNonce();
            }
            applicant.withheld = mustPass(applicant) ? message : null;
            challenge(applicant);
            if (applicant.withheld != null) {
                scheduleRound(clock.nowMillis() + clock.tickMillis() / 2);
                return;
            }
        }
        roles.received(link, message);
    }

    private boolean mustPass(Applicant applicant) {
        return !applicant.passed && rule.demandsProof(!applicant.nonce.isEmpty());
    }

    /** Sends the nonce, unless the learner has passed, and the state of the rule, unless it waits. */
    private void challenge(Applicant applicant) {
        if (!applicant.nonce.isEmpty()) {
            effects.send(
                    applicant.link,
                    new QuorumMessage.Challenge(
                            applicant.passed ? "" : applicant.nonce,
                            applicant.withheld == null ? rule.state() : AdmissionState.NONE,
                            applicant.refusal == null ? "" : applicant.refusal.code(),
                            roles.current().phase() == Phase.BROADCAST));
        }
    }

    private void verify(Applicant applicant, QuorumMessage.Proof proof) {
        if (applicant.passed || applicant.nonce.isEmpty() || !roles.hasLearner(applicant.link)) {
            return;
        }
        String text = AdmissionRule.challengeText(applicant.id, members.self(), applicant.nonce);
        if (rule.isSigned(text, proof.words()) || AdmissionRule.shareWord(applicant.token, proof.words())) {
            applicant.passed = true;
            // With reconfigEnabled, the members share one membership, and a copy of it could outlast a removal.
            applicant.entries = members.reconfigEnabled() ? List.of() : ListedServers.parse(proof.entries());
            rule.merge(proof.state());
            admit(applicant);
            callSoon();
        } else if (!applicant.lacksSecret) {
            applicant.lacksSecret = true;
            callSoon();
        } else if (applicant.withheld != null) {
            roles.keepLearner(applicant.link);
        }
    }

    /** Passes the first message on, if it was withheld. That may end the role. */
    private void admit(Applicant applicant) {
        QuorumMessage first = applicant.withheld;
        if (first != null) {
            applicant.withheld = null;
            applicant.refusal = null;
            challenge(applicant);
            roles.received(applicant.link, first);
        }
    }

    /** Applies a change of the rule. The links are closed, and the others have the new state, before any later transaction is sent. */
    void ruleChanged() {
        for (Applicant applicant : open()) {
            if (applicant.withheld == null && mustPass(applicant)) {
                roles.dropLearner(applicant.link, "has not proved its membership, and the ensemble now protects data");
            } else {
                challenge(applicant);
            }
        }
        callSoon();
    }

    /** Starts a round early, because it may admit a learner now. */
    void callSoon() {
        if (applicants.values().stream().anyMatch(applicant -> !applicant.passed)) {
            scheduleRound(Math.max(clock.nowMillis(), lastRoundMillis + CALL_PAUSE_MILLIS));
        }
    }

    private void scheduleRound(long millis) {
        nextRoundMillis = Math.min(nextRoundMillis, millis);
    }

    /** Sends the tokens of the learners that lack the secret, in one call for each listed entry. */
    void tick() {
        if (clock.nowMillis() < nextRoundMillis) {
            return;
        }
        lastRoundMillis = clock.nowMillis();
        nextRoundMillis = Long.MAX_VALUE;
        Map<ServerLine, String> calls = new LinkedHashMap<>();
        for (Applicant applicant : open()) {
            if (!mustPass(applicant)) {
                admit(applicant);
            }
            boolean isNeeded = applicant.withheld != null
                    || (!applicant.passed && rule.isEnabled() && rule.state().started());
            List<ServerLine> entries = isNeeded ? entriesOf(applicant.id) : List.of();
            if (applicant.lacksSecret) {
                entries.forEach(entry -> calls.merge(entry, applicant.token, (one, other) -> one + " " + other));
            }
            if (applicant.withheld != null) {
                explainWait(applicant, !entries.isEmpty());
            }
        }
        calls.forEach((entry, tokens) -> effects.call(entry, AddressChallenge.of(members.self(), tokens)));
        // Voters that have lost their data would elect a leader without it.
        Predicate<Applicant> isOlderVoter = applicant ->
                applicant.refusal == AdmissionRefusal.UNSUPPORTED && roles.isFromCurrentVoter(applicant.withheld);
        if (isQuorum(isOlderVoter, Membership.NO_SERVER)
                && !isQuorum(applicant -> applicant.withheld == null, members.self())) {
            roles.resign("a quorum runs Apache ZooKeeper or an earlier release, and needs a leader that admits it");
        }
    }

    /** Returns whether some learners form a quorum, together with one further server. */
    private boolean isQuorum(Predicate<Applicant> selected, long further) {
        List<Long> ids =
                open().stream().filter(selected).map(applicant -> applicant.id).toList();
        return members.quorum().holds(id -> id == further || ids.contains(id));
    }

    /** A member's own entry is left out, because it often has a wildcard address. */
    private List<ServerLine> entriesOf(long serverId) {
        Stream<ServerLine> ofLearners = applicants.values().stream()
                .filter(other -> other.id != serverId)
                .flatMap(other -> other.entries.stream())
                .filter(entry -> entry.id() == serverId);
        return Stream.concat(listed.entriesOf(serverId), ofLearners).distinct().toList();
    }

    /** Repeats the challenge with the reason, which also keeps the link open on both sides. */
    private void explainWait(Applicant applicant, boolean isListed) {
        scheduleRound(clock.nowMillis() + clock.tickMillis() / 2);
        if (clock.nowMillis() - applicant.sinceMillis >= clock.tickMillis() / 2) {
            AdmissionRefusal refusal = isListed ? AdmissionRefusal.UNREACHABLE : AdmissionRefusal.UNLISTED;
            refusal = applicant.nonce.isEmpty() ? AdmissionRefusal.UNSUPPORTED : refusal;
            if (refusal != applicant.refusal) {
                applicant.refusal = refusal;
                effects.learnerRefused(applicant.id, applicant.link, refusal);
            }
            challenge(applicant);
        }
    }

    long nextDeadlineMillis() {
        return nextRoundMillis;
    }

    /** See {@link ZabNode#outsiders}. */
    SortedMap<Long, String> outsiders() {
        SortedMap<Long, String> outsiders = new TreeMap<>();
        for (Applicant applicant : open()) {
            if (applicant.refusal != null) {
                outsiders.putIfAbsent(applicant.id, applicant.refusal.code());
            } else if (applicant.withheld == null && !listed.isMember(applicant.id)) {
                outsiders.put(applicant.id, "");
            }
        }
        return outsiders;
    }

    private List<Applicant> open() {
        forgetClosed();
        return List.copyOf(applicants.values());
    }

    private void forgetClosed() {
        applicants.keySet().removeIf(link -> !roles.hasLearner(link));
    }
}
