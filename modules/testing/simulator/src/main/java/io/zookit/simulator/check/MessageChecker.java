package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.wire.QuorumMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks invariant I9: leaders and learners always send messages in protocol order. A commit follows its proposal, an
 * acknowledgment follows the message that it acknowledges, and synchronization steps occur in sequence. Two correct
 * servers never close their link because of a protocol error.
 */
final class MessageChecker implements Checker {
    /** The prefixes of legitimate reasons for closing a link. Any other reason indicates a protocol error. */
    private static final List<String> RIGHT_REASONS = List.of(
            "this server does not lead",
            "this server does not follow any more",
            "this server has stopped",
            "is too far behind to synchronize from the log",
            "this server's storage is stalled",
            "the leader did not respond in time",
            "did not respond in time",
            "has not acknowledged a proposal within syncLimit",
            "is too slow",
            "the same server has reconnected",
            "has not proved its membership",
            "has a newer history than this leader",
            "has a newer configuration than this leader",
            "is an observer, and this leader has no quorum",
            "the leader's epoch",
            "the log begins after",
            "needs what follows",
            "the leader, server",
            "the leadership is being transferred",
            "the reconfiguration gives");

    /** One end of a link. */
    private static final class Conversation {
        private boolean introduced;
        private boolean acceptsAcks;
        private boolean epochAnnounced;
        private boolean begun;
        private boolean newLeader;
        private boolean answered;
        private boolean upToDate;
        private long proposed;
        private long committed;
    }

    private final Map<LinkEnd, Conversation> conversations = new HashMap<>();

    private Conversation of(ServerView server, long link) {
        return conversations.computeIfAbsent(LinkEnd.of(server, link), end -> new Conversation());
    }

    @Override
    public void closes(ServerView server, long link, String reason) {
        // After a majority loss, servers without data may lead, and rejecting them is correct.
        if (!server.isMajorityLost() && RIGHT_REASONS.stream().noneMatch(reason::startsWith)) {
            throw server.breaks("I9", "finds fault with its peer: " + reason);
        }
        conversations.remove(LinkEnd.of(server, link));
    }

    @Override
    public void receives(ServerView server, long link, QuorumMessage message) {
        Conversation conversation = of(server, link);
        if (message instanceof QuorumMessage.FollowerInfo hello) {
            conversation.acceptsAcks = hello.info().acceptsLeaderAcks();
        } else if (message instanceof QuorumMessage.LeaderInfo) {
            conversation.epochAnnounced = true;
        } else if (message instanceof QuorumMessage.Proposal proposal) {
            conversation.proposed = proposal.zxid();
        } else if (message instanceof QuorumMessage.NewLeader) {
            conversation.newLeader = true;
        } else if (message instanceof QuorumMessage.UpToDate) {
            conversation.upToDate = true;
        } else if (message instanceof QuorumMessage.Ack) {
            conversation.answered = true;
        }
    }

    @Override
    public void transmits(ServerView server, long link, QuorumMessage message) {
        Conversation conversation = of(server, link);
        if (message instanceof QuorumMessage.Commit commit) {
            commits(server, conversation, message, commit.zxid());
        } else if (message instanceof QuorumMessage.CommitAndActivate activate) {
            commits(server, conversation, message, activate.zxid());
        } else if (message instanceof QuorumMessage.Proposal proposal) {
            require(conversation.begun && proposal.zxid() > conversation.proposed, server, message);
            conversation.proposed = proposal.zxid();
        } else if (message instanceof QuorumMessage.Ack ack && !conversation.introduced) {
            // Only a learner has introduced itself, so this is a leader's ACK.
            require(
                    conversation.acceptsAcks && conversation.upToDate && ack.zxid() > conversation.committed,
                    server,
                    message);
        } else if (message instanceof QuorumMessage.Ack ack) {
            boolean ofEpoch = Zxid.counter(ack.zxid()) == 0;
            require(
                    ofEpoch ? conversation.newLeader : conversation.upToDate && ack.zxid() <= conversation.proposed,
                    server,
                    message);
        } else {
            handshake(server, conversation, message);
        }
    }

    private static void commits(ServerView server, Conversation conversation, QuorumMessage message, long zxid) {
        require(conversation.begun && zxid <= conversation.proposed && zxid > conversation.committed, server, message);
        conversation.committed = zxid;
    }

    private static void handshake(ServerView server, Conversation conversation, QuorumMessage message) {
        if (message instanceof QuorumMessage.FollowerInfo || message instanceof QuorumMessage.ObserverInfo) {
            require(!conversation.introduced, server, message);
            conversation.introduced = true;
        } else if (message instanceof QuorumMessage.AckEpoch) {
            require(conversation.introduced && conversation.epochAnnounced, server, message);
        } else if (message instanceof QuorumMessage.LeaderInfo) {
            require(!conversation.epochAnnounced, server, message);
            conversation.epochAnnounced = true;
        } else if (message instanceof QuorumMessage.Diff
                || message instanceof QuorumMessage.Trunc
                || message instanceof QuorumMessage.Snap) {
            require(conversation.epochAnnounced && !conversation.begun, server, message);
            conversation.begun = true;
        } else if (message instanceof QuorumMessage.NewLeader) {
            require(conversation.begun && !conversation.newLeader, server, message);
            conversation.newLeader = true;
        } else if (message instanceof QuorumMessage.UpToDate) {
            require(conversation.newLeader && conversation.answered && !conversation.upToDate, server, message);
            conversation.upToDate = true;
        }
    }

    private static void require(boolean inTurn, ServerView server, QuorumMessage message) {
        if (!inTurn) {
            throw server.breaks("I9", "sends " + message + " out of turn");
        }
    }
}
