package io.zookit.zab;

import static io.zookit.zab.NodeHistory.acceptedFollower;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Zxid;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipText;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which membership a learner activates during a synchronization. {@link Transcript} defines the notation of the events. For example,
 * {@code from -1 RECONFIGURATION 1/4 1 2 3 4} is the leader's proposal of the voters 1 to 4, and its zxid 1/4 becomes their version.
 *
 * <p>The learner is server 2 of the voters 1 to 3, and its log ends at 1/3. It has accepted epoch 2 from server 3 on link -1, and awaits that
 * leader's history. See "Edited {@code server.N} entries" in {@code RULES.md} for the rules about edits.
 */
class PendingMembershipTest {
    /** The server lines of the learner and its leader have no version, as after an operator has edited them. */
    private final NodeHistory edited = acceptedFollower("reconfig on");

    /** The learner and its leader have the membership of version 1/0. */
    private final NodeHistory versioned = acceptedFollower("version 1/0 reconfig on");

    @Test
    void activatesNoReconfigurationThatIsMissingFromItsLog() {
        List<String> effects = edited.then("from -1 DIFF 1/3", "from -1 NEWLEADER 2 members 1/7 1 2")
                .effectsOf("from -1 ACTIVATE 1/7 leader 3");
        assertEquals(
                List.of(
                        "close -1: the leader commits 0x100000007; the last it sent is 0x100000003",
                        "connect election 1"),
                effects);
    }

    /** The storage reports the membership in the snapshot only after the link has closed. The next vote carries it. */
    @Test
    void activatesTheMembershipOfACompleteSnapshotAfterTheLeaderIsLost() {
        NodeHistory lost = versioned.then("from -1 SNAP 1/9", "cut -1");
        assertEquals(List.of("members [2, 3, 5] version 1/8"), lost.effectsOf("snapshot-members 1/8 2 3 5"));
        lost.then("snapshot-members 1/8 2 3 5", "installed 1/9")
                .assertEffect("time 60", "vote to 3: LOOKING 2 1/9 round 2 epoch 1 members [2, 3, 5] version 1/8");
    }

    /** A leader proposes a reconfiguration only after it has committed the previous one. */
    @Test
    void aSecondReconfigurationInTheLogProvesThatTheFirstIsCommitted() {
        assertEquals(List.of("members [1, 2, 3, 4] version 1/4"), activatedAtLoss(reconfiguredTwice(versioned)));
    }

    /** NEWLEADER names version 1/7, but the log ends at 1/5. */
    @Test
    void provesNoCommitIfTheNewestReconfigurationIsMissingFromTheLog() {
        NodeHistory learner = reconfiguredTwice(versioned).then("from -1 NEWLEADER 2 members 1/7 1 2");
        assertEquals(List.of(), activatedAtLoss(learner));
    }

    /** NEWLEADER names version 9/0, and the reconfigurations that follow it in the log have lower versions. */
    @Test
    void olderReconfigurationsDoNotProveThatTheMembershipOfNewLeaderIsCommitted() {
        NodeHistory learner = edited.then("from -1 DIFF 1/3", "from -1 NEWLEADER 2 members 9/0 1 2")
                .then("from -1 RECONFIGURATION 2/1 1 2 3", "from -1 RECONFIGURATION 2/2 2 3");
        assertEquals(List.of(), activatedAtLoss(learner));
    }

    @Test
    void doesNotActivateAMembershipAgainWhenTheLeaderIsLost() {
        NodeHistory serving = edited.then("from -1 DIFF 1/3", "from -1 NEWLEADER 2 members 2/0 1 2 3")
                .then("saved 2 2", "from -1 UPTODATE", "from -1 RECONFIGURATION 2/1 1 2 3 4")
                .then("from -1 ACTIVATE 2/1 leader 3", "from -1 RECONFIGURATION 2/2 1 2 3");
        assertEquals(List.of(), activatedAtLoss(serving));
    }

    /** The first leader names version 2/0 and is lost before UPTODATE. The next leader, on link -2, decides the version. */
    @Test
    void takesTheVersionOfAnInterruptedSynchronizationOnlyIfTheNextLeaderNamesItAgain() {
        NodeHistory again = edited.then("from -1 DIFF 1/3", "from -1 NEWLEADER 2 members 2/0 1 2 3", "saved 2 2")
                .then("cut -1", "time 60", "vote 3 LEADING 3 1/3 round 5 epoch 3")
                .then("vote 1 FOLLOWING 3 1/3 round 5 epoch 3", "leader -2", "from -2 LEADERINFO 3", "saved 3 2")
                .then("from -2 DIFF 1/3");
        for (String version : List.of("1/0", "2/0")) {
            again.then("from -2 NEWLEADER 3 members " + version + " 1 2 3", "saved 3 3")
                    .assertEffect("from -2 UPTODATE", "members [1, 2, 3] version " + version);
        }
    }

    /** Those memberships predate the edit. The {@link #versioned} learner activates one after the same events. */
    @Test
    void ignoresTheMembershipsInTheHistoryOfALeaderWithEditedLines() {
        edited.then("from -1 SNAP 1/9").assertIgnores("snapshot-members 1/8 2 3 5");
        assertEquals(List.of(), activatedAtLoss(reconfiguredTwice(edited)));
    }

    /**
     * A leader is <em>provisional</em> until its edited server lines are committed, and needs a quorum of each membership that its vote lists.
     * The learner stores them when the history starts. The edited lines get the leader's epoch as their version.
     */
    @Test
    void needsTheQuorumsOfAProvisionalLeaderFromTheStartOfItsHistory() {
        MembershipText missed = MembershipText.parse("server.3=h3:1:2\nversion=100000002");
        MembershipText lines = MembershipText.parse("server.2=h2:1:2\nserver.3=h3:1:2");
        byte[] config = (KnownMemberships.of(missed).voteComments() + lines).getBytes(StandardCharsets.UTF_8);
        edited.effectsOf(node -> {
            node.voteReceived(3, new ElectionNotification(PeerState.LEADING, 3, Zxid.of(1, 3), 1, 1, config));
            node.received(-1, new QuorumMessage.Diff(Zxid.of(1, 3)));
            assertEquals(
                    List.of(missed, lines.withVersion(Zxid.of(2, 0))),
                    node.formerMemberships().all());
        });
    }

    /** The learner has three voters, and its last leader had five under the same version. Two votes are a quorum only of the three. */
    @Test
    void anEditedDynamicFileStillNeedsTheQuorumOfItsLastLeader() {
        NodeHistory looking = versioned
                .then("from -1 DIFF 1/3", "from -1 NEWLEADER 2 members 1/0 1 2 3 5 6", "saved 2 2")
                .then(
                        "from -1 UPTODATE",
                        "cut -1",
                        "down 3",
                        "time 60",
                        "vote 1 LOOKING 2 1/3 round 2 epoch 2",
                        "time 100");
        looking.assertEffect("look", "LOOKING");
        looking.then("vote 3 LOOKING 2 1/3 round 2 epoch 2").assertEffect("look", "LEADING");
    }

    /** The active version 6/200 exceeds 2/1, so the transaction is committed without a change of the membership. */
    @Test
    void aFollowerIgnoresAReconfigurationWithAnOlderVersionAsItsLeaderDoes() {
        NodeHistory follower =
                NodeHistory.servingFollower("reconfig on version 6/200").then("from -1 RECONFIGURATION 2/1 2 3");
        assertEquals(List.of("commit 2/1"), follower.effectsOf("from -1 ACTIVATE 2/1 leader 3"));
    }

    /** Adds a synchronization with the committed reconfiguration 1/4 and the uncommitted 1/5. */
    private static NodeHistory reconfiguredTwice(NodeHistory learner) {
        return learner.then("from -1 DIFF 1/3", "from -1 RECONFIGURATION 1/4 1 2 3 4")
                .then("from -1 COMMIT 1/4", "from -1 RECONFIGURATION 1/5 1 2 3");
    }

    /** Returns the memberships that the learner activates when the link to its leader closes. */
    private static List<String> activatedAtLoss(NodeHistory learner) {
        return learner.effectsOf("cut -1").stream()
                .filter(effect -> effect.startsWith("members"))
                .toList();
    }
}
