package io.zookit.relay;

/**
 * The settings of a relay.
 *
 * @param heartbeatMillis the interval in which the member sends heartbeats
 * @param silenceMillis the time without a frame after which a member is unresponsive; also the timeout of the first connection attempt
 * @param retainedBytesMax the memory for a session's watches and credentials. A session that needs more is served, but no longer moved
 */
public record RelayOptions(int heartbeatMillis, int silenceMillis, long retainedBytesMax) {
    /** The default settings. */
    public static final RelayOptions DEFAULT = new RelayOptions(250, 1_000, 16L << 20);

    /** Four of the shortest heartbeat intervals that a member grants. */
    public static final int SILENCE_MILLIS_MIN = 200;

    /** Validates the settings. */
    public RelayOptions {
        if (heartbeatMillis <= 0 || silenceMillis <= heartbeatMillis) {
            throw new IllegalArgumentException("The heartbeat interval (" + heartbeatMillis
                    + " ms) must be positive and shorter than the heartbeat timeout (" + silenceMillis + " ms)");
        }
    }

    /** Returns options that detect a silent member well before a client with this session timeout gives up. */
    public RelayOptions forSessionTimeout(int timeoutMillis) {
        int silence = Math.max(SILENCE_MILLIS_MIN, timeoutMillis / 3);
        return timeoutMillis <= 0 || silence >= silenceMillis
                ? this
                : new RelayOptions(silence / 4, silence, retainedBytesMax);
    }
}
