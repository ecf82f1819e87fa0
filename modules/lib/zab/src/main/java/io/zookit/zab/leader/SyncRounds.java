package io.zookit.zab.leader;

import io.zookit.model.Zxid;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MembershipTracker;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a replaced leader from completing sync requests and requests on the member channel. Both kinds of request are
 * delayed until a quorum has confirmed that this server is still the leader. A follower confirms this by responding to
 * a ping that was sent after the request arrived. Responses from a quorum prove that no later epoch had started at that
 * time. One round of pings covers all requests that arrived before the round began. A request needs no round if it
 * comes from a follower that forms a quorum with this server; {@code RULES.md} has the argument. Such a request still
 * waits for the earlier ones of its kind, because learners match responses by their order.
 *
 * <p>A sync also waits until everything proposed before it is committed. A channel response does not wait for
 * commits, so a slow disk cannot cause session leases to expire.
 *
 * <p>A learner receives the response to a sync before the commit of any later proposal. An Apache ZooKeeper learner
 * depends on that order: it hangs if a commit overtakes a sync that it forwarded earlier. The response need not wait
 * for the pings in that case, because the acknowledgements of the later proposal confirm the leader too.
 */
final class SyncRounds {

    private record Waiting(long link, long zxid, long round) {}

    private record Response(long link, QuorumMessage message, long round) {}

    private final ZabEffects effects;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Learners learners;
    private final Broadcast broadcast;
    private final ArrayDeque<Waiting> forwarded = new ArrayDeque<>();
    private final ArrayDeque<Waiting> local = new ArrayDeque<>();
    private final ArrayDeque<Response> responses = new ArrayDeque<>();

    /** The newest round that a request waits for. */
    private long wanted;

    /** The latest round that has started, and the latest that a quorum has confirmed. */
    private long begun;

    private long answered;

    SyncRounds(
            ZabEffects effects,
            LocalStorage storage,
            MembershipTracker members,
            Learners learners,
            Broadcast broadcast) {
        this.effects = effects;
        this.storage = storage;
        this.members = members;
        this.learners = learners;
        this.broadcast = broadcast;
    }

    /** Adds a sync from a learner's link or from {@link ZabEffects#LOCAL}. */
    void add(long link) {
        (link == ZabEffects.LOCAL ? local : forwarded)
                .add(new Waiting(link, storage.log().lastZxid(), requestRound(link)));
        release();
    }

    /** Adds a channel response for a learner's link or for {@link ZabEffects#LOCAL}. */
    void addResponse(long link, QuorumMessage message) {
        responses.add(new Response(link, message, requestRound(link)));
        release();
    }

    /** Returns the round that confirms this leader for a new request, and starts it unless another round is open. */
    private long requestRound(long link) {
        Learner sender = learners.get(link);
        if (sender != null && !sender.isObserver() && formsQuorumWith(sender)) {
            return answered;
        }
        wanted = begun + 1;
        if (begun == answered) {
            begin();
            endIfEnough();
        }
        return wanted;
    }

    private boolean formsQuorumWith(Learner follower) {
        return members.quorum().holds(id -> id == members.self() || id == follower.serverId());
    }

    /** Returns the number of pending syncs. */
    int size() {
        return forwarded.size() + local.size();
    }

    private void begin() {
        begun++;
        learners.all().forEach(Learner::leaveRound);
        join();
    }

    /** Pings the serving followers that are not yet part of the current round. */
    void join() {
        if (begun == answered) {
            return;
        }
        for (Learner learner : learners.all()) {
            if (learner.step() == Learner.Step.SERVING && !learner.isObserver() && !learner.isInRound()) {
                learner.joinRound();
                learner.ping(broadcast.lastProposed());
            }
        }
    }

    /**
     * Completes the current round if a quorum has responded, and starts the next one if a request is waiting for it.
     */
    void endIfEnough() {
        while (begun > answered && members.quorum().holds(this::hasAnswered)) {
            answered = begun;
            if (wanted > begun) {
                begin();
            }
        }
    }

    private boolean hasAnswered(long serverId) {
        if (serverId == members.self()) {
            return true;
        }
        Learner learner = learners.ofVoter(serverId);
        return learner != null && learner.hasAnsweredRound();
    }

    /** Responds to the requests that are complete, oldest first. */
    void release() {
        while (!responses.isEmpty() && responses.element().round() <= answered) {
            Response response = responses.remove();
            if (response.link() == ZabEffects.LOCAL) {
                effects.deliver(ZabEffects.LOCAL, response.message());
            } else {
                learners.send(response.link(), response.message());
            }
        }
        while (isComplete(forwarded.peek(), broadcast.committedZxid())) {
            learners.send(forwarded.remove().link(), new QuorumMessage.Sync());
        }
        while (isComplete(local.peek(), storage.committedZxid())) {
            local.remove();
            effects.deliver(ZabEffects.LOCAL, new QuorumMessage.Sync());
        }
    }

    private boolean isComplete(@Nullable Waiting sync, long committedZxid) {
        return sync != null && sync.round() <= answered && sync.zxid() <= committedZxid;
    }

    /**
     * Announces the commits up to the last forwarded sync that precedes a zxid, and responds to each of those syncs in
     * its place between the commits.
     *
     * @param zxid a zxid that a quorum has acknowledged
     */
    void releaseBefore(long zxid) {
        if (Zxid.counter(zxid) == 0) {
            // This is NEWLEADER, which was acknowledged before any sync arrived, although its zxid can be higher.
            return;
        }
        while (!forwarded.isEmpty() && forwarded.element().zxid() < zxid) {
            broadcast.announce(forwarded.element().zxid());
            learners.send(forwarded.remove().link(), new QuorumMessage.Sync());
        }
    }
}
