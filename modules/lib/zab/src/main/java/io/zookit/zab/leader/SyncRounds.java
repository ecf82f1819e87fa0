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

    /** A sync that waits until {@code zxid} is committed and {@code round} is confirmed. */
    private record PendingSync(long link, long zxid, long round) {}

    private record Response(long link, QuorumMessage message, long round) {}

    private final ZabEffects effects;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Learners learners;
    private final Broadcast broadcast;
    private final ArrayDeque<PendingSync> forwardedSyncs = new ArrayDeque<>();
    private final ArrayDeque<PendingSync> localSyncs = new ArrayDeque<>();
    private final ArrayDeque<Response> responses = new ArrayDeque<>();

    /** The newest round that a request waits for. */
    private long requestedRound;

    /** The latest round that has started. A round is open while this exceeds {@link #confirmedRound}. */
    private long startedRound;

    /** The latest round that a quorum has confirmed. */
    private long confirmedRound;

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
        (link == ZabEffects.LOCAL ? localSyncs : forwardedSyncs)
                .add(new PendingSync(link, storage.log().lastZxid(), requestRound(link)));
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
        if (sender != null && !sender.isObserver() && members.formsQuorumWith(sender.serverId())) {
            return confirmedRound;
        }
        // The pings of an open round were sent before this request arrived, so it needs the next round.
        requestedRound = startedRound + 1;
        if (startedRound == confirmedRound) {
            startRound();
            completeRoundIfQuorum();
        }
        return requestedRound;
    }

    /** Returns the number of pending syncs. */
    int size() {
        return forwardedSyncs.size() + localSyncs.size();
    }

    private void startRound() {
        startedRound++;
        learners.all().forEach(Learner::leaveRound);
        pingMissingFollowers();
    }

    /** Pings the serving followers that are not yet part of the current round. */
    void pingMissingFollowers() {
        if (startedRound == confirmedRound) {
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
    void completeRoundIfQuorum() {
        while (startedRound > confirmedRound && members.quorum().holds(this::hasAnswered)) {
            confirmedRound = startedRound;
            if (requestedRound > startedRound) {
                startRound();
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
        while (!responses.isEmpty() && responses.element().round() <= confirmedRound) {
            Response response = responses.remove();
            if (response.link() == ZabEffects.LOCAL) {
                effects.deliver(ZabEffects.LOCAL, response.message());
            } else {
                learners.send(response.link(), response.message());
            }
        }
        // A learner applies commits in the order of its link, so they only need to have been announced.
        while (isComplete(forwardedSyncs.peek(), broadcast.committedZxid())) {
            learners.send(forwardedSyncs.remove().link(), new QuorumMessage.Sync());
        }
        // A local sync needs the commits to have reached the local replica. That lags behind the announcements while
        // the backlog of the log is full; see Broadcast.commitIfQuorum.
        while (isComplete(localSyncs.peek(), storage.committedZxid())) {
            localSyncs.remove();
            effects.deliver(ZabEffects.LOCAL, new QuorumMessage.Sync());
        }
    }

    private boolean isComplete(@Nullable PendingSync sync, long committedZxid) {
        return sync != null && sync.round() <= confirmedRound && sync.zxid() <= committedZxid;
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
        while (!forwardedSyncs.isEmpty() && forwardedSyncs.element().zxid() < zxid) {
            broadcast.announce(forwardedSyncs.element().zxid());
            learners.send(forwardedSyncs.remove().link(), new QuorumMessage.Sync());
        }
    }
}
