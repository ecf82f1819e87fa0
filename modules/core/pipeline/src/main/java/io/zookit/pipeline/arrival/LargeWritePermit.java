package io.zookit.pipeline.arrival;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.schedule.TimedTask;
import io.zookit.pipeline.state.MemberChannel;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.spi.consensus.ChannelMessage;
import java.nio.ByteBuffer;

/**
 * Runs the writes that need much of the free memory one at a time in the whole ensemble. Every member holds copies of each write, and the leader
 * cannot stop reading from its learners, so the limits of each member alone would not protect the heaps.
 *
 * <p>A write waits in the transport's buffer until the leader's {@link LargeWriteArbiter} has granted the permit. Its frame is complete by
 * then, so a slow sender delays nobody. The permit only protects memory: if it expires, or the leader has no arbiter, writes are still correct.
 *
 * <p>A request holds the server id and a byte: 1 to acquire or keep the permit, and 0 to release it. The response is the byte 1 if it is granted.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class LargeWritePermit implements TimedTask {
    private static final int TYPE = 2002;
    private static final int REQUEST_BYTES = Long.BYTES + 1;
    private static final int POLL_MILLIS = 20;

    /** A write gives up the permit after this time, because its client can delay the response by not reading. */
    private static final int HOLD_MILLIS_MAX = 5_000;

    private enum Phase {
        IDLE,
        REQUESTING,
        HOLDING
    }

    private final ServerContext server;
    private final ServerRole role;
    private final MemberChannel channel;
    private final LargeWriteQueue queue;
    private final LargeWriteArbiter arbiter = new LargeWriteArbiter();
    private final long serverId;

    private Phase phase = Phase.IDLE;
    private int term;
    private int pendingRequests;
    private long nextPollMillis;
    private long holdEndMillis;

    public LargeWritePermit(ServerContext server, MemberChannel channel, PausedConnections paused, long serverId) {
        this.server = server;
        this.role = server.role();
        this.channel = channel;
        this.queue = paused.largeWrites();
        this.serverId = serverId;

        channel.serve(
                TYPE,
                request -> new ChannelMessage(
                        TYPE, new byte[] {(byte) (arbitrate(ByteBuffer.wrap(request.body())) ? 1 : 0)}));
    }

    private boolean arbitrate(ByteBuffer request) {
        if (request.remaining() < REQUEST_BYTES) {
            return false;
        }
        long member = request.getLong();
        if (request.get() != 0) {
            return arbiter.request(member, server.clock().monotonicMillis());
        }
        arbiter.release(member);
        return false;
    }

    @Override
    public void run(long nowMillis) {
        if (phase == Phase.IDLE) {
            if (!queue.hasWaiters()) {
                return;
            }
            phase = Phase.REQUESTING;
            nextPollMillis = nowMillis;
        }
        if (term != role.term()) {
            term = role.term();
            pendingRequests = 0;
        }
        if (phase == Phase.HOLDING ? !queue.isInProgress() || nowMillis >= holdEndMillis : !queue.hasWaiters()) {
            phase = Phase.IDLE;
            queue.endAdmission();
            send(false);
        } else if (phase == Phase.REQUESTING && !hasArbiter() && (role.serves() || role.readsOnly())) {
            hold();
        } else if (pendingRequests == 0 && nowMillis >= nextPollMillis) {
            nextPollMillis = nowMillis + POLL_MILLIS;
            send(true);
        }
    }

    private boolean hasArbiter() {
        return channel.leaderAccepts(TYPE);
    }

    private void send(boolean acquire) {
        if (hasArbiter()) {
            ByteBuffer body =
                    ByteBuffer.allocate(REQUEST_BYTES).putLong(serverId).put((byte) (acquire ? 1 : 0));
            pendingRequests++;
            channel.request(new ChannelMessage(TYPE, body.array()), response -> responded(response.body()));
        }
    }

    private void responded(byte[] response) {
        // A later request can only be a release, which invalidates this response.
        if (--pendingRequests == 0 && phase == Phase.REQUESTING && response.length > 0 && response[0] != 0) {
            hold();
        }
    }

    private void hold() {
        phase = Phase.HOLDING;
        holdEndMillis = server.clock().monotonicMillis() + HOLD_MILLIS_MAX;
        ClientConnection admitted = queue.admitNext();
        if (admitted != null) {
            PausedConnections.resume(admitted);
        }
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        if (phase == Phase.IDLE) {
            return queue.hasWaiters() ? nowMillis : Long.MAX_VALUE;
        }
        return nowMillis + POLL_MILLIS;
    }
}
