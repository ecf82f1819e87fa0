package io.zookit.zab.tracker;

import io.zookit.wire.LearnerInfo;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The leader's state for one learner (follower or observer), for the lifetime of one connection. */
public final class Learner {
    /** The progress of the handshake. */
    public enum Step {
        /** Connected; FOLLOWERINFO or OBSERVERINFO is expected. */
        CONNECTED,
        /** The learner is waiting for LEADERINFO, or its ACKEPOCH is expected. */
        DISCOVERY,
        /** The learner has accepted the epoch, and is waiting for a quorum to do so or for its turn to synchronize. */
        ACCEPTED,
        /** A snapshot or part of the on-disk log is being sent. */
        STREAMING,
        /** The whole history has been sent; the ACK of NEWLEADER is expected. */
        SENT,
        /** The learner has the history and is waiting for a quorum to have it. */
        SYNCED,
        /** UPTODATE has been sent. */
        SERVING
    }

    /** The approximate size of a message, excluding its transaction. */
    private static final int MESSAGE_BYTES = 32;

    /** The heap of a queued message that has a batch of its own, excluding its transaction. */
    private static final int MESSAGE_HEAP_BYTES = 160;

    /** A longer transaction can leave as much of its heap region unused. */
    private static final int DENSE_TXN_BYTES = 256 << 10;

    private final ZabEffects effects;
    private final long link;

    /** An outstanding ping, with the last proposal and the number of bytes that were sent before it. */
    private record PendingPing(long zxid, long sentBytes, long sentHeapBytes) {}

    private final ArrayDeque<PendingPing> pings = new ArrayDeque<>();

    private Step step = Step.CONNECTED;

    // From FOLLOWERINFO or OBSERVERINFO; constant from the step DISCOVERY on.
    private long serverId = Membership.NO_SERVER;
    private boolean observer;
    private boolean supportsSessionFencing;
    private boolean supportsSupervision;
    private boolean supportsBlockTransfer;
    private boolean acceptsLeaderAcks;

    /** The last epoch that the learner had accepted before this connection. */
    private long previousAcceptedEpoch;

    private boolean leaderInfoSent;

    // From ACKEPOCH: the learner's history before synchronization.
    private long lastZxid;
    private int currentEpoch;

    /** Whether the learner waits for its turn to synchronize. Only in the step ACCEPTED. */
    private boolean throttled;

    /** Whether the synchronization includes a snapshot. */
    private boolean needsSnapshot;

    /** The last zxid of the part that is being streamed. */
    private long streamedThrough;

    /** The last committed zxid of the history sent, which the ACK of NEWLEADER acknowledges. */
    private long sentCommittedZxid;

    /** The relay channel of the requests that are arriving; see {@link #source}. */
    private int channel;

    private boolean sendsHeartbeats;
    private long receivedMillis;
    private long deadlineMillis;

    /** The last zxid that is durable on the learner. It never decreases. */
    private long ackedZxid;

    /** The time of the latest acknowledgement, or of the oldest outstanding proposal if that is later. */
    private long progressMillis;

    private long ackMillis;

    // Totals for this connection, on the wire and on the heap. A ping response or the ACK of NEWLEADER confirms what
    // was sent before it, so a confirmed total never exceeds its sent total.
    private long sentBytes;
    private long confirmedBytes;
    private long sentHeapBytes;
    private long confirmedHeapBytes;
    private int largestTxnBytes;

    /** When a confirmation was first found to be due, or {@link Long#MAX_VALUE}. */
    private long confirmationDueMillis = Long.MAX_VALUE;

    /** The lag that is tolerated beyond the limit, because the learner has paused. */
    private long allowanceBytes;

    /** Whether the lag exceeded its limit at the last check of {@code FlowControl}. */
    private boolean delaysCommits;

    /** The time for which commits have waited for this learner, less the time for which they have not. */
    private long waitedMillis;

    // Ping responses arrive in order, so pings holds pingsSent - pingsAnswered entries.
    private long pingsSent;
    private long pingsAnswered;

    /** The number of the ping that belongs to the current round, or {@link Long#MAX_VALUE}. */
    private long roundPing = Long.MAX_VALUE;

    Learner(ZabEffects effects, long link, long deadlineMillis) {
        this.effects = effects;
        this.link = link;
        this.deadlineMillis = deadlineMillis;
    }

    public long link() {
        return link;
    }

    /**
     * Returns the id under which the replica receives this learner's current requests: the link id, with the number of
     * the current {@link QuorumMessage.RelayChannel} in the upper 32 bits. Each observer whose requests a follower
     * relays thus has its own id as a session owner.
     */
    public long source() {
        return link | (long) channel << Integer.SIZE;
    }

    /** Returns the link id in a result of {@link #source}. */
    static long linkOf(long source) {
        return (int) source;
    }

    public void channel(int channel) {
        this.channel = channel;
    }

    public Step step() {
        return step;
    }

    public void step(Step step) {
        this.step = step;
    }

    public long serverId() {
        return serverId;
    }

    public boolean isObserver() {
        return observer;
    }

    public boolean supportsSessionFencing() {
        return supportsSessionFencing;
    }

    boolean supportsBlockTransfer() {
        return supportsBlockTransfer;
    }

    public boolean acceptsLeaderAcks() {
        return acceptsLeaderAcks;
    }

    /** Returns whether both sides support heartbeats, member reports and leader transfer. */
    public boolean supportsSupervision() {
        return supportsSupervision;
    }

    /**
     * Returns whether heartbeats are expected from the learner. They are expected from the time the leader sends the
     * learner a heartbeat timeout until the learner confirms that it has disabled its heartbeats.
     */
    public boolean sendsHeartbeats() {
        return sendsHeartbeats;
    }

    public void sendsHeartbeats(boolean sends) {
        sendsHeartbeats = sends;
    }

    /** Returns when the last message arrived, as measured by {@code HeartbeatTimer.activeMillis}. */
    public long receivedMillis() {
        return receivedMillis;
    }

    public void receivedMillis(long millis) {
        receivedMillis = millis;
    }

    /** Returns whether the learner has no data and had accepted no epoch, so that it stores nothing that it has acknowledged. */
    boolean isNew() {
        return previousAcceptedEpoch == 0 && lastZxid == 0;
    }

    void introduce(long serverId, long acceptedEpoch, boolean observer, LearnerInfo info, boolean supportsSupervision) {
        this.supportsSessionFencing = info.supportsSessionFencing();
        this.supportsBlockTransfer = info.supportsBlockTransfer();
        this.supportsSupervision = supportsSupervision;
        this.acceptsLeaderAcks = supportsSupervision && !observer && info.acceptsLeaderAcks();
        this.serverId = serverId;
        this.previousAcceptedEpoch = acceptedEpoch;
        this.observer = observer;
        this.step = Step.DISCOVERY;
    }

    public boolean leaderInfoSent() {
        return leaderInfoSent;
    }

    public void sendLeaderInfo(long epoch, boolean supervised) {
        leaderInfoSent = true;
        int flags = supervised ? LearnerInfo.SUPERVISION : 0;
        send(new QuorumMessage.LeaderInfo(epoch, LearnerInfo.PROTOCOL_VERSION | flags));
    }

    public long lastZxid() {
        return lastZxid;
    }

    public int currentEpoch() {
        return currentEpoch;
    }

    public void accepted(long lastZxid, int currentEpoch) {
        this.lastZxid = lastZxid;
        this.currentEpoch = currentEpoch;
        this.step = Step.ACCEPTED;
    }

    /** Records that the learner must wait because too many other learners are synchronizing. */
    void throttle() {
        throttled = true;
    }

    boolean isThrottled() {
        return throttled;
    }

    /** Records that synchronization starts, with a snapshot or with transactions only. */
    void startSync(boolean snapshot) {
        throttled = false;
        needsSnapshot = snapshot;
    }

    /** Returns whether a synchronization of the given kind has started and has not been acknowledged yet. */
    boolean isSynchronizing(boolean snapshot) {
        return (step == Step.STREAMING || step == Step.SENT) && needsSnapshot == snapshot;
    }

    /** Records that the whole history has been sent, and the zxid up to which it is committed. */
    void sent(long committedZxid) {
        step = Step.SENT;
        sentCommittedZxid = committedZxid;
    }

    /** Records that the learner has acknowledged the history as durable. */
    public void synced(long nowMillis) {
        step = Step.SYNCED;
        ackedZxid = Math.max(ackedZxid, sentCommittedZxid);
        progressMillis = nowMillis;
        confirm(sentBytes, sentHeapBytes);
        confirmationDueMillis = Long.MAX_VALUE;
    }

    /** Records that the on-disk log is being sent up to a zxid. */
    void stream(long throughZxid) {
        step = Step.STREAMING;
        streamedThrough = throughZxid;
    }

    long streamedThrough() {
        return streamedThrough;
    }

    /** Returns whether the learner receives new proposals and commits. */
    public boolean isLive() {
        return step == Step.SENT || isSynced();
    }

    /** Returns whether the learner has acknowledged the whole history as durable. */
    public boolean isSynced() {
        return step == Step.SYNCED || step == Step.SERVING;
    }

    /**
     * Returns the time by which the learner's next message must arrive. There is no deadline while the history is being
     * streamed, or while the synchronized learner waits for a quorum to synchronize.
     */
    long deadlineMillis() {
        return step == Step.STREAMING || step == Step.SYNCED ? Long.MAX_VALUE : deadlineMillis;
    }

    void deadlineMillis(long deadlineMillis) {
        this.deadlineMillis = deadlineMillis;
    }

    /** Ends the handshake of a synchronized learner, which may now serve clients. */
    public void startServing(QuorumMessage.@Nullable SessionFencing fencing) {
        if (fencing != null && supportsSessionFencing) {
            send(fencing);
        }
        send(new QuorumMessage.UpToDate());
        step = Step.SERVING;
        effects.learnerJoined(serverId, observer);
    }

    // ---- sending

    public void send(QuorumMessage message) {
        sentBytes += MESSAGE_BYTES;
        sentHeapBytes += MESSAGE_HEAP_BYTES;
        effects.send(link, message);
    }

    public void send(QuorumMessage message, int txnBytes) {
        sentBytes += txnBytes;
        sentHeapBytes += txnBytes > DENSE_TXN_BYTES ? 2L * txnBytes : txnBytes;
        largestTxnBytes = Math.max(largestTxnBytes, txnBytes);
        send(message);
    }

    /**
     * Records how much the learner has confirmed. Half of the confirmed bytes reduce the allowance, so that the learner catches up while commits
     * continue.
     */
    private void confirm(long throughBytes, long throughHeapBytes) {
        long reduced = Math.max(0, allowanceBytes - (throughBytes - confirmedBytes) / 2);
        confirmedBytes = throughBytes;
        confirmedHeapBytes = throughHeapBytes;
        allowanceBytes = Math.min(reduced, unconfirmedBytes());
    }

    /** Estimates the heap that a part of the unconfirmed bytes takes in the queue. */
    long heapBytes(long bytes) {
        return (long) ((double) bytes / Math.max(1, unconfirmedBytes()) * (sentHeapBytes - confirmedHeapBytes));
    }

    long allowanceBytes() {
        return allowanceBytes;
    }

    void allowanceBytes(long bytes) {
        allowanceBytes = bytes;
    }

    /** Returns the number of bytes sent whose receipt the learner has not confirmed. */
    long unconfirmedBytes() {
        return sentBytes - confirmedBytes;
    }

    /** Returns the number of unconfirmed bytes that no outstanding ping will confirm. */
    long bytesSincePing() {
        return sentBytes - (pings.isEmpty() ? confirmedBytes : pings.getLast().sentBytes());
    }

    /**
     * Returns the <em>lag</em>: the unconfirmed bytes that the sender holds only for this learner. Uncommitted proposals
     * are held anyway. The largest transaction does not count either, so that any limit admits it.
     */
    long lagBytes(long committedZxid) {
        if (step != Step.SERVING) {
            return unconfirmedBytes() - largestTxnBytes;
        }
        // Pings divide the sent bytes into intervals. Sum those that hold only committed transactions, except the
        // largest.
        long end = confirmedBytes;
        long largest = 0;
        for (PendingPing ping : pings) {
            if (observer || ping.zxid() <= committedZxid) {
                largest = Math.max(largest, ping.sentBytes() - end);
                end = ping.sentBytes();
            }
        }
        return end - confirmedBytes - largest;
    }

    long largestTxnBytes() {
        return largestTxnBytes;
    }

    /** Returns for how long a confirmation has been due, counting from the first call that found it due. */
    public long measureSilenceMillis(long nowMillis) {
        if (step == Step.SENT || !pings.isEmpty()) {
            confirmationDueMillis = Math.min(confirmationDueMillis, nowMillis);
        }
        return confirmationDueMillis == Long.MAX_VALUE ? 0 : nowMillis - confirmationDueMillis;
    }

    /** Returns the number of bytes that the learner must receive before its next confirmation. */
    public long nextConfirmationBytes() {
        return pings.isEmpty() ? largestTxnBytes : pings.getFirst().sentBytes() - confirmedBytes;
    }

    public boolean delaysCommits() {
        return delaysCommits;
    }

    public void delaysCommits(boolean delays) {
        delaysCommits = delays;
    }

    /** Changes the balance of the time for which commits have waited for this learner, and returns it. It is never negative. */
    public long addWaitedMillis(long millis) {
        waitedMillis = Math.max(0, waitedMillis + millis);
        return waitedMillis;
    }

    // ---- proposals

    public long ackedZxid() {
        return ackedZxid;
    }

    public void acked(long zxid, long nowMillis) {
        if (zxid > ackedZxid) {
            ackedZxid = zxid;
            ackMillis = nowMillis - progressMillis;
            progressMillis = nowMillis;
        }
    }

    /** Restarts the acknowledgement timeout if the new proposal is the only outstanding one. */
    public void proposed(long previousZxid, long nowMillis) {
        if (ackedZxid >= previousZxid) {
            progressMillis = nowMillis;
        }
    }

    /** Returns how long the latest acknowledgement took. */
    public long ackMillis() {
        return ackMillis;
    }

    public long progressMillis() {
        return progressMillis;
    }

    // ---- pings; only a serving learner responds to them

    /** Sends a ping, and returns its number for {@link #hasAnswered}. */
    public long ping(long zxid) {
        if (step == Step.SERVING) {
            pingsSent++;
            pings.add(new PendingPing(zxid, sentBytes, sentHeapBytes));
        }
        send(new QuorumMessage.Ping(zxid));
        return pingsSent;
    }

    public boolean hasAnswered(long pingNumber) {
        return pingsAnswered >= pingNumber;
    }

    /** Records a ping response. Returns false if no ping was outstanding. */
    public boolean answered() {
        PendingPing ping = pings.poll();
        if (ping == null) {
            return false;
        }
        pingsAnswered++;
        confirmationDueMillis = Long.MAX_VALUE;
        confirm(Math.max(confirmedBytes, ping.sentBytes()), ping.sentHeapBytes());
        return true;
    }

    /** Makes the next ping part of the current round of pings with which {@code SyncRounds} confirms the leader. */
    public void joinRound() {
        roundPing = pingsSent + 1;
    }

    public void leaveRound() {
        roundPing = Long.MAX_VALUE;
    }

    public boolean isInRound() {
        return roundPing != Long.MAX_VALUE;
    }

    public boolean hasAnsweredRound() {
        return hasAnswered(roundPing);
    }
}
