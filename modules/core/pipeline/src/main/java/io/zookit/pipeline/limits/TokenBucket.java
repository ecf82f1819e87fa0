package io.zookit.pipeline.limits;

import java.util.random.RandomGenerator;

/** The token bucket configured by a {@link ConnectionRate}. Not thread-safe; used only by the state thread. */
public final class TokenBucket {
    private final ConnectionRate rate;
    private final RandomGenerator random;
    private final ConnectionDropSampler dropSampler;
    private long tokens;
    private long filledMillis;
    private boolean began;

    /**
     * Creates a full bucket.
     *
     * @param random used only if random drops are enabled
     */
    public TokenBucket(ConnectionRate rate, RandomGenerator random) {
        this.rate = rate;
        this.dropSampler = new ConnectionDropSampler(rate.refusal(), rate.tokensMax(), random);
        this.tokens = rate.tokensMax();
        this.random = random;
    }

    /** Returns a full bucket with another rate, or this bucket if the rate is the same. */
    TokenBucket withRate(ConnectionRate other) {
        return other.equals(rate) ? this : new TokenBucket(other, random);
    }

    /**
     * Takes the tokens for a connect request.
     *
     * @param renewed whether the request resumes an existing session
     * @return false, without taking tokens, if there are too few or the request is dropped at random
     */
    public boolean take(boolean renewed, long nowMillis) {
        if (rate.tokensMax() == 0) {
            return true;
        }
        fill(nowMillis);
        if (dropSampler.drops(tokens, nowMillis)) {
            return false;
        }
        int needed = renewed ? rate.renewedSessionTokens() : rate.newSessionTokens();
        if (tokens < needed) {
            return false;
        }
        tokens -= needed;
        return true;
    }

    /** Returns the current probability that a connect request is dropped at random. */
    public double dropProbability() {
        return dropSampler.probability();
    }

    private void fill(long nowMillis) {
        if (!began) {
            began = true;
            filledMillis = nowMillis;
        }
        long fills = (nowMillis - filledMillis) / rate.fillMillis();
        filledMillis += fills * rate.fillMillis();
        // More refills than this would exceed the capacity anyway, and could overflow the multiplication.
        long useful = Math.min(fills, rate.tokensMax());
        tokens = Math.min(rate.tokensMax(), tokens + useful * rate.fillCount());
    }
}
