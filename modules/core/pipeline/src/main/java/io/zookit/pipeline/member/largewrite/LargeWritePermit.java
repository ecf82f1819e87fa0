package io.zookit.pipeline.member.largewrite;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import io.zookit.spi.consensus.ChannelMessage;
import java.nio.ByteBuffer;

/**
 * Runs the writes that need much of the free memory one at a time in the whole ensemble. Every member holds copies of each write, and the leader
 * cannot stop reading from its learners, so the limits of each member alone would not protect the heaps.
 *
 * <p>A write waits in the transport's buffer until the leader's {@link LargeWriteArbiter} has granted the permit. In direct memory, its frame is
 * complete by then, so a slow sender delays nobody. A frame on the heap needs the permit to arrive. The permit only protects memory: if it expires, or the leader has no arbiter, writes are still correct.
 *
 * <p>A member repeats the same request to acquire the permit and to renew it. The messages have these fields:
 *
 * <pre>
 * request   long  serverId  the requesting member
 *           int   length    the length of the write; 0 releases the permit or leaves the queue
 *           byte  holds     1 if the member holds the permit and renews it, otherwise 0
 * response  long  bytesMax  the largest length for which the leader has memory; 0 grants nothing
 * </pre>
 *
 * <p>After a response of 0, a member that needs the permit must wait. The response to a release is always 0.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class LargeWritePermit {
    private static final int TYPE = 2002;
    private static final int REQUEST_BYTES = Long.BYTES + Integer.BYTES + 1;
    private static final int POLL_MILLIS = 20;

    /** A write gives up the permit after this time if its client is still sending it, or is not reading. */
    private static final int CLIENT_MILLIS_MAX = 2_000;

    private static final int HOLD_MILLIS_MAX = 60_000;

    /** A new leader waits this long for the member that holds its predecessor's permit. */
    private static final int NEW_LEADER_MILLIS = 500;

    private enum Phase {
        IDLE,
        REQUESTING,
        HOLDING
    }

    private final MemberContext server;
    private final MemberRole role;
    private final MemberChannel channel;
    private final MemoryAccount memory;
    private final LargeWriteQueue queue;
    private final LargeWriteArbiter arbiter = new LargeWriteArbiter();
    private final long serverId;

    private Phase phase = Phase.IDLE;
    private int term;
    private int pendingRequests;
    private long nextPollMillis;
    private long holdStartMillis;
    private long termStartMillis;

    public LargeWritePermit(MemberContext server, MemberChannel channel, MemoryAccount memory, long serverId) {

        this.memory = memory;
        this.server = server;
        this.role = server.role();
        this.channel = channel;
        this.queue = new LargeWriteQueue(memory);
        this.serverId = serverId;

        channel.serve(
                TYPE,
                request -> new ChannelMessage(
                        TYPE,
                        ByteBuffer.allocate(Long.BYTES)
                                .putLong(arbitrate(ByteBuffer.wrap(request.body())))
                                .array()));
    }

    /** Returns the gate at which the writes of this member wait for the permit. */
    public LargeWriteGate gate() {
        return queue;
    }

    /** Handles a permit request on the leader, and returns the response that the class comment describes. */
    private long arbitrate(ByteBuffer request) {
        if (request.remaining() < REQUEST_BYTES) {
            return 0;
        }
        long member = request.getLong();
        int length = request.getInt();
        if (length <= 0) {
            arbiter.release(member);
            return 0;
        }
        long nowMillis = server.clock().monotonicMillis();
        boolean isNext = arbiter.request(member, length, request.get() != 0, nowMillis);
        memory.expectLargeWrite(arbiter.largestLength(nowMillis));
        boolean isPastNewLeaderDelay = term == role.term() && nowMillis - termStartMillis >= NEW_LEADER_MILLIS;
        if (!isNext || !isPastNewLeaderDelay || memory.hasExcessBacklog()) {
            return 0;
        }
        return member == serverId ? memory.frameBytesMax() : memory.forwardedBytesMax();
    }

    public void run(long nowMillis) {
        if (term != role.term()) {
            term = role.term();
            termStartMillis = nowMillis;
            pendingRequests = 0;
        }
        memory.expectLargeWrite(arbiter.largestLength(nowMillis));
        if (phase == Phase.IDLE) {
            if (!queue.hasWaiters()) {
                return;
            }
            phase = Phase.REQUESTING;
            nextPollMillis = nowMillis;
        }

        boolean shouldRelease = phase == Phase.HOLDING ? isFinished(nowMillis) : !queue.hasWaiters();
        if (shouldRelease) {
            phase = Phase.IDLE;
            queue.endAdmission();
            send(false);
        } else if (phase == Phase.REQUESTING && !hasArbiter() && (role.serves() || role.readsOnly())) {
            // No leader grants permits, so only the limits of this member apply.
            hold(Long.MAX_VALUE);
        } else if (pendingRequests == 0 && nowMillis >= nextPollMillis) {
            nextPollMillis = nowMillis + POLL_MILLIS;
            send(true);
        }
    }

    private boolean isFinished(long nowMillis) {
        return !queue.isInProgress()
                || nowMillis - holdStartMillis >= (queue.waitsForClient() ? CLIENT_MILLIS_MAX : HOLD_MILLIS_MAX);
    }

    private boolean hasArbiter() {
        return channel.leaderAccepts(TYPE);
    }

    /**
     * Sends a request to the leader, if the leader has an arbiter.
     *
     * @param needsPermit true to acquire the permit, or to renew it while this member holds it; false to release it
     */
    private void send(boolean needsPermit) {
        if (hasArbiter()) {
            ByteBuffer body = ByteBuffer.allocate(REQUEST_BYTES)
                    .putLong(serverId)
                    .putInt(needsPermit ? queue.length() : 0)
                    .put((byte) (phase == Phase.HOLDING ? 1 : 0));
            pendingRequests++;
            channel.request(new ChannelMessage(TYPE, body.array()), response -> onResponse(response.body()));
        }
    }

    private void onResponse(byte[] response) {
        long bytesMax =
                response.length < Long.BYTES ? 0 : ByteBuffer.wrap(response).getLong();
        // A later request can only be a release, which invalidates this response.
        if (--pendingRequests == 0 && phase == Phase.REQUESTING && bytesMax > 0) {
            hold(bytesMax);
        }
    }

    private void hold(long bytesMax) {
        phase = Phase.HOLDING;
        holdStartMillis = server.clock().monotonicMillis();
        ClientConnection admitted = queue.admitNext(bytesMax);
        if (admitted != null) {
            admitted.resumeReading();
        }
    }

    public long nextDeadlineMillis(long nowMillis) {
        if (phase == Phase.IDLE) {
            return queue.hasWaiters() ? nowMillis : Long.MAX_VALUE;
        }
        return nowMillis + POLL_MILLIS;
    }
}
