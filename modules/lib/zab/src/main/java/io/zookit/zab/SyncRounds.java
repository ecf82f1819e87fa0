package io.zookit.zab;

import io.zookit.wire.QuorumMessage;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a replaced leader from completing sync requests and session lease renewals. Both kinds of request are
 * delayed until a quorum has confirmed that this server is still the leader. A follower confirms this by responding to
 * a ping that was sent after the request arrived. Responses from a quorum prove that no later epoch had started at that
 * time. One round of pings covers all requests that arrived before the round began.
 *
 * <p>A sync also waits until everything proposed before it is committed. A lease renewal, which extends a server's
 * permission to serve its sessions, does not wait for commits, so a slow disk cannot cause leases to expire.
 *
 * <p>A learner receives the response to a sync before the commit of any later proposal. An Apache ZooKeeper learner
 * depends on that order: it hangs if a commit overtakes a sync that it forwarded earlier. The response need not wait
 * for the pings in that case, because the acknowledgements of the later proposal confirm the leader too.
 */
final class SyncRounds {
    /** The link id for a client of the leader itself. */
    static final long LOCAL = 0;

    private record Waiting(long link, long zxid, long round) {}

    private record Renewal(long link, List<Long> refused, long round) {}

    private final Core core;
    private final Learners learners;
    private final Broadcast broadcast;
    private final ArrayDeque<Waiting> forwarded = new ArrayDeque<>();
    private final ArrayDeque<Waiting> local = new ArrayDeque<>();
    private final ArrayDeque<Renewal> renewals = new ArrayDeque<>();

    /** The newest round that a request waits for. */
    private long wanted;

    /** The latest round that has started, and the latest that a quorum has confirmed. */
    private long begun;

    private long answered;

    SyncRounds(Core core, Learners learners, Broadcast broadcast) {
        this.core = core;
        this.learners = learners;
        this.broadcast = broadcast;
    }

    /** Adds a sync from a learner's link or from {@link #LOCAL}. */
    void add(long link) {
        (link == LOCAL ? local : forwarded).add(new Waiting(link, core.log.lastZxid(), begun + 1));
        requestRound();
    }

    /** Adds a lease renewal from a learner's link or from {@link #LOCAL}. */
    void addRenewal(long link, List<Long> refused) {
        renewals.add(new Renewal(link, refused, begun + 1));
        requestRound();
    }

    private void requestRound() {
        wanted = begun + 1;
        if (begun == answered) {
            begin();
            endIfEnough();
        }
        release();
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
        while (begun > answered && core.quorum().holds(this::hasAnswered)) {
            answered = begun;
            if (wanted > begun) {
                begin();
            }
        }
    }

    private boolean hasAnswered(long serverId) {
        if (serverId == core.serverId()) {
            return true;
        }
        Learner learner = learners.ofVoter(serverId);
        return learner != null && learner.hasAnsweredRound();
    }

    /** Responds to the requests that are complete, oldest first. */
    void release() {
        while (!renewals.isEmpty() && renewals.element().round() <= answered) {
            Renewal renewal = renewals.remove();
            Learner learner = learners.get(renewal.link());
            if (renewal.link() == LOCAL) {
                core.effects.leasesRenewed(renewal.refused());
            } else if (learner != null) {
                learner.send(new QuorumMessage.LeasesRenewed(renewal.refused()));
            }
        }
        while (isComplete(forwarded.peek(), broadcast.committedZxid())) {
            respond(forwarded.remove());
        }
        while (isComplete(local.peek(), core.committedZxid())) {
            local.remove();
            core.effects.synced();
        }
    }

    private boolean isComplete(@Nullable Waiting sync, long committedZxid) {
        return sync != null && sync.round() <= answered && sync.zxid() <= committedZxid;
    }

    /**
     * Announces the commits up to the last forwarded sync that precedes a zxid, and responds to each of those syncs in
     * its place between the commits.
     *
     * @param zxid a proposal that a quorum has acknowledged
     */
    void releaseBefore(long zxid) {
        while (!forwarded.isEmpty() && forwarded.element().zxid() < zxid) {
            broadcast.announce(forwarded.element().zxid());
            respond(forwarded.remove());
        }
    }

    private void respond(Waiting sync) {
        Learner learner = learners.get(sync.link());
        if (learner != null) {
            learner.send(new QuorumMessage.Sync());
        }
    }
}
