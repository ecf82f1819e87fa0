package io.zookit.pipeline.member.role;

import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberRole;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enters read-only mode when the server has had no leader for some time. In this mode it serves clients that allow
 * read-only connections from its own state, which may be stale. Their sessions are local and end with the mode.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ReadOnlyMode {
    private static final Logger LOG = LoggerFactory.getLogger(ReadOnlyMode.class);

    private final MemberRole role;
    private final int afterMillis;
    private long beginMillis = Long.MAX_VALUE;

    /**
     * Creates the timer.
     *
     * @param afterMillis the time without a leader before the mode starts, or {@link EnsembleOptions#NEVER} to
     *     disable it
     */
    public ReadOnlyMode(MemberRole role, int afterMillis) {
        this.role = role;
        this.afterMillis = afterMillis;
    }

    /** Returns whether the configuration allows the mode. Any thread may call this method. */
    public boolean isEnabled() {
        return afterMillis != EnsembleOptions.NEVER;
    }

    /** Starts the timer, because the server has no leader. */
    void startTimer(long millis) {
        if (isEnabled()) {
            beginMillis = millis + afterMillis;
        }
    }

    /** Enters read-only mode if the timer has expired. */
    public void run(long millis) {
        if (millis >= beginMillis) {
            beginMillis = Long.MAX_VALUE;
            role.readOnly(true);
            LOG.warn("Entering read-only mode because there is no leader; only clients that allow read-only mode are"
                    + " served");
        }
    }

    public long nextDeadlineMillis(long millis) {
        return beginMillis;
    }

    /**
     * Leaves read-only mode or cancels the timer. The caller closes the client connections.
     *
     * @return whether the server was in read-only mode
     */
    boolean end() {
        boolean begun = role.readsOnly();
        role.readOnly(false);
        beginMillis = Long.MAX_VALUE;
        if (begun) {
            LOG.info("Leaving read-only mode");
        }
        return begun;
    }
}
