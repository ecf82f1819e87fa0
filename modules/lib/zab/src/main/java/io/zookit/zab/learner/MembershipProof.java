package io.zookit.zab.learner;

import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.election.Eligibility;
import io.zookit.zab.tracker.AdmissionRule;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.AddressChallenge;
import java.util.Optional;

/**
 * A learner's responses to the challenges of its leader or observer master. That server needs no challenge in return, because the learner has
 * itself connected to the address that is listed for it.
 */
final class MembershipProof {
    private final AdmissionRule rule;
    private final MembershipTracker members;
    private final Eligibility eligibility;
    private final LeaderLink link;

    /** Empty before the first challenge, and once this server has passed. */
    private String nonce = "";

    private String refusal = "";
    private boolean isChallenged;

    MembershipProof(AdmissionRule rule, MembershipTracker members, Eligibility eligibility, LeaderLink link) {
        this.rule = rule;
        this.members = members;
        this.eligibility = eligibility;
        this.link = link;
    }

    void challenged(QuorumMessage.Challenge challenge) {
        isChallenged = true;
        nonce = challenge.nonce();
        refusal = challenge.refusal();
        if (challenge.serving() && !refusal.isEmpty()) {
            eligibility.waitsWithoutData(link.upstream());
        }
        rule.merge(challenge.state());
        sign();
    }

    /** Call once the leader has a quorum. Every upstream server of this release has sent a challenge by then. */
    void joined() {
        if (!isChallenged) {
            rule.joinedOlderMember();
        }
    }

    /** Responds with the secrets that this server has now. */
    void sign() {
        if (!nonce.isEmpty()) {
            respond(rule.sign(AdmissionRule.challengeText(members.self(), link.upstream(), nonce)));
        }
    }

    /** Returns the tokens in a notification, but only to the server that has sent them. */
    void returnTokens(ElectionNotification notification) {
        String tokens = nonce.isEmpty() ? "" : AddressChallenge.tokensOf(link.upstream(), notification);
        if (!tokens.isEmpty()) {
            respond(tokens);
        }
    }

    private void respond(String words) {
        link.send(new QuorumMessage.Proof(words, rule.state(), members.active().text()));
    }

    Optional<AdmissionRefusal> refusal() {
        return AdmissionRefusal.parse(refusal);
    }
}
