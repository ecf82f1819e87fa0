package io.zookit.pipeline.limits;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.spi.transport.PeerFacts;

/** Applies the rate limit for connect requests. Not thread-safe; used only by the state thread. */
public final class ConnectRateLimiter implements MetricRegistry.Source {
    private TokenBucket tokens;
    private final LimitListener limits;

    /**
     * Creates the limiter.
     *
     * @param limits is notified of each rejection
     */
    public ConnectRateLimiter(TokenBucket tokens, LimitListener limits) {
        this.tokens = tokens;
        this.limits = limits;
    }

    /** Replaces the rate limit. */
    public void rate(ConnectionRate rate) {
        tokens = tokens.withRate(rate);
    }

    /**
     * Returns whether a connect request is admitted.
     *
     * @param renewed whether the request resumes an existing session
     */
    public boolean admits(PeerFacts peer, boolean renewed, long nowMillis) {
        if (tokens.take(renewed, nowMillis)) {
            return true;
        }
        limits.exceeded(
                Limit.CONNECTION_RATE,
                () -> peer.remoteAddress() + " closed: the connect request rate limit is exceeded");
        return false;
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put("connection_drop_probability", tokens.dropProbability());
    }
}
