package io.zookit.simulator.check;

import io.zookit.model.OpCode;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.TxnCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks invariant I31: on a link that has negotiated no extension, each side sends only what Apache ZooKeeper can
 * process, in the order that it assumes.
 *
 * <ul>
 *   <li>A learner keeps the writes and syncs of all its clients in one queue, in the order in which it forwarded them.
 *       It matches a committed transaction or a SYNC only with the head of that queue. A result that arrives out of
 *       order leaves its request in the queue forever, which blocks all later ones.
 *   <li>A follower needs one COMMIT for each proposal, in order, and exits otherwise. It ignores INFORM.
 *   <li>An observer ignores PROPOSAL and COMMIT once it is up to date, and every proposal of its synchronization must
 *       have been committed by then.
 *   <li>An observer master matches a REVALIDATE response only with its oldest pending revalidation.
 *   <li>A leader counts an ACK only for the proposal that it names.
 *   <li>Neither side understands the messages of an extension.
 * </ul>
 */
final class ApacheOrderChecker implements Checker {

    private static final String RULE = "I31";

    private static final Set<Class<?>> EXTENSIONS = Set.of(
            QuorumMessage.SessionFencing.class,
            QuorumMessage.ChannelRequest.class,
            QuorumMessage.ChannelResponse.class,
            QuorumMessage.Heartbeat.class,
            QuorumMessage.MemberUpdate.class,
            QuorumMessage.MemberStates.class,
            QuorumMessage.LeaderTransfer.class,
            QuorumMessage.RelayChannel.class,
            QuorumMessage.Challenge.class,
            QuorumMessage.Proof.class);

    /** The state of Apache learners, by the link end of their leader or observer master. */
    private final Map<LinkEnd, Learner> learners = new HashMap<>();

    /** The state of Apache leaders, by the link end of their follower. */
    private final Map<LinkEnd, Leader> leaders = new HashMap<>();

    @Override
    public void receives(ServerView server, long link, QuorumMessage message) {
        LinkEnd end = LinkEnd.of(server, link);
        if (opensWithoutExtensions(message)) {
            learners.put(end, new Learner(server, message instanceof QuorumMessage.ObserverInfo));
        } else if (message instanceof QuorumMessage.Request request && learners.containsKey(end)) {
            learners.get(end).forwarded.addLast(request);
        } else if (message instanceof QuorumMessage.Revalidate request && learners.containsKey(end)) {
            learners.get(end).revalidations.addLast(request.sessionId());
        } else if (leaders.containsKey(end)) {
            leaders.get(end).sent(message);
        }
    }

    @Override
    public void transmits(ServerView server, long link, QuorumMessage message) {
        LinkEnd end = LinkEnd.of(server, link);
        if (opensWithoutExtensions(message)) {
            leaders.put(end, new Leader(server));
        }
        Learner learner = learners.get(end);
        Leader leader = leaders.get(end);
        if ((learner != null || leader != null) && EXTENSIONS.contains(message.getClass())) {
            throw server.breaks(RULE, "sends " + message + " to a peer that has negotiated no extension");
        } else if (learner != null) {
            learner.receive(message);
        } else if (leader != null && message instanceof QuorumMessage.Ack ack) {
            leader.acknowledged(ack.zxid());
        }
    }

    @Override
    public void closes(ServerView server, long link, String reason) {
        learners.remove(LinkEnd.of(server, link));
        leaders.remove(LinkEnd.of(server, link));
    }

    private static boolean opensWithoutExtensions(QuorumMessage message) {
        if (message instanceof QuorumMessage.FollowerInfo hello) {
            return hello.info().protocolVersion() == LearnerInfo.PROTOCOL_VERSION;
        }
        return message instanceof QuorumMessage.ObserverInfo hello
                && hello.info().protocolVersion() == LearnerInfo.PROTOCOL_VERSION;
    }

    /** A model of an Apache follower or observer. */
    private static final class Learner {

        private final ServerView sender;
        private final boolean observer;

        /** The forwarded writes and syncs that have no result yet, oldest first. */
        private final Deque<QuorumMessage.Request> forwarded = new ArrayDeque<>();

        private final Deque<QuorumMessage.Proposal> uncommitted = new ArrayDeque<>();
        private final Deque<Long> revalidations = new ArrayDeque<>();
        private boolean upToDate;

        Learner(ServerView sender, boolean observer) {
            this.sender = sender;
            this.observer = observer;
        }

        void receive(QuorumMessage message) {
            if (message instanceof QuorumMessage.Proposal proposal) {
                require(!(observer && upToDate), "a PROPOSAL to an observer that is up to date");
                uncommitted.addLast(proposal);
            } else if (message instanceof QuorumMessage.Commit commit) {
                commit(commit.zxid());
            } else if (message instanceof QuorumMessage.CommitAndActivate commit) {
                commit(commit.zxid());
            } else if (message instanceof QuorumMessage.Inform inform) {
                inform(inform.txn());
            } else if (message instanceof QuorumMessage.InformAndActivate inform) {
                inform(inform.txn());
            } else if (message instanceof QuorumMessage.Sync) {
                sync();
            } else if (message instanceof QuorumMessage.Revalidated response) {
                Long oldest = revalidations.pollFirst();
                require(oldest != null && oldest == response.sessionId(), "a REVALIDATE response out of order");
            } else if (message instanceof QuorumMessage.UpToDate) {
                require(!observer || uncommitted.isEmpty(), "UPTODATE to an observer that has uncommitted proposals");
                upToDate = true;
            }
        }

        private void commit(long zxid) {
            QuorumMessage.Proposal oldest = uncommitted.pollFirst();
            if (oldest == null || oldest.zxid() != zxid) {
                throw violation("COMMIT " + Zxid.text(zxid) + ", but the oldest uncommitted proposal is "
                        + (oldest == null ? "none" : Zxid.text(oldest.zxid())));
            }
            committed(oldest.txn());
        }

        private void inform(byte[] txn) {
            require(observer, "an INFORM to a follower");
            committed(txn);
        }

        /**
         * Completes the oldest request if the transaction belongs to it. A transaction that matches a later request is
         * not a violation in itself, because a session's earlier connection may have used the same xid. If it did
         * belong to that request, the next sync finds the request still queued.
         */
        private void committed(byte[] txn) {
            QuorumMessage.Request oldest = forwarded.peekFirst();
            if (oldest != null && !isSync(oldest)) {
                TxnHeader header = TxnCodec.read(JuteReader.of(txn)).header();
                if (header.sessionId() == oldest.sessionId() && header.cxid() == oldest.cxid()) {
                    forwarded.removeFirst();
                }
            }
        }

        private void sync() {
            QuorumMessage.Request oldest = forwarded.pollFirst();
            if (oldest == null) {
                throw violation("a SYNC that was not requested");
            } else if (!isSync(oldest)) {
                throw violation("a SYNC while the learner still waits for xid " + oldest.cxid() + " of session 0x"
                        + Long.toHexString(oldest.sessionId())
                        + ": that write's commit has not been sent, or was sent ahead of an earlier result");
            }
        }

        private static boolean isSync(QuorumMessage.Request request) {
            return request.opCode() == OpCode.SYNC.code();
        }

        private void require(boolean holds, String what) {
            if (!holds) {
                throw violation(what);
            }
        }

        private Violation violation(String what) {
            return sender.breaks(RULE, "sends an Apache learner " + what);
        }
    }

    /** A model of an Apache leader, for one follower. */
    private static final class Leader {

        private final ServerView follower;
        private final Deque<Long> unacknowledged = new ArrayDeque<>();
        private boolean historySent;

        Leader(ServerView follower) {
            this.follower = follower;
        }

        void sent(QuorumMessage message) {
            if (message instanceof QuorumMessage.Proposal proposal) {
                unacknowledged.addLast(proposal.zxid());
            } else if (message instanceof QuorumMessage.NewLeader) {
                historySent = true;
            } else if (message instanceof QuorumMessage.Commit commit && !historySent) {
                unacknowledged.removeIf(zxid -> zxid <= commit.zxid());
            } else if (message instanceof QuorumMessage.CommitAndActivate commit && !historySent) {
                unacknowledged.removeIf(zxid -> zxid <= commit.zxid());
            }
        }

        void acknowledged(long zxid) {
            if (Zxid.counter(zxid) == 0) {
                return;
            }
            Long oldest = unacknowledged.pollFirst();
            if (oldest == null || oldest != zxid) {
                throw follower.breaks(
                        RULE,
                        "sends an Apache leader ACK " + Zxid.text(zxid) + ", but the oldest unacknowledged proposal is "
                                + (oldest == null ? "none" : Zxid.text(oldest)));
            }
        }
    }
}
