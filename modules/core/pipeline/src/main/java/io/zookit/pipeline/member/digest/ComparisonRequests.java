package io.zookit.pipeline.member.digest;

import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.Role;

/**
 * Lets an observer start a comparison of digests through the member channel. An observer master passes the members'
 * attributes to its observers, but not theirs to the leader. The request and the response are empty.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ComparisonRequests {
    private static final int TYPE = 2000;

    /** How long the leader keeps a comparison running. */
    private static final long DURATION_MILLIS = 10_000;

    /** How long an observer waits for the others' digests before each request. */
    private static final long PATIENCE_MILLIS = 1_000;

    private final MemberContext server;
    private final MemberChannel channel;
    private long requestedUntilMillis = Long.MIN_VALUE;
    private long nextRequestMillis = Long.MAX_VALUE;

    public ComparisonRequests(MemberContext server, MemberChannel channel) {
        this.server = server;
        this.channel = channel;
        channel.serve(TYPE, request -> {
            requestedUntilMillis = server.clock().monotonicMillis() + DURATION_MILLIS;
            return new ChannelMessage(TYPE, new byte[0]);
        });
    }

    /** Returns whether an observer has recently sent a request to this server. */
    boolean isRequested(long nowMillis) {
        return nowMillis < requestedUntilMillis;
    }

    /** Sends a request if this observer has been waiting for digests for some time. */
    void update(boolean waiting, long nowMillis) {
        if (!waiting || server.role().now() != Role.OBSERVING || !channel.leaderAccepts(TYPE)) {
            nextRequestMillis = Long.MAX_VALUE;
        } else if (nextRequestMillis == Long.MAX_VALUE) {
            nextRequestMillis = nowMillis + PATIENCE_MILLIS;
        } else if (nowMillis >= nextRequestMillis) {
            nextRequestMillis = nowMillis + DURATION_MILLIS;
            channel.request(new ChannelMessage(TYPE, new byte[0]), response -> {});
        }
    }

    long nextDeadlineMillis() {
        return nextRequestMillis;
    }
}
