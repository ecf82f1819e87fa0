package io.zookit.client;

import io.zookit.model.ErrorCode;
import java.util.function.Consumer;

/** Holds the session state, publishes its changes, and fails requests after the session has ended. */
final class SessionStateHolder {
    private final ClientSession.Callbacks callbacks;
    private final Consumer<SessionState> listener;
    private final SessionSeries series;
    private volatile SessionState state = SessionState.CONNECTING;
    /** The reason why authentication failed. */
    private String refusal = "";

    /** @param listener receives each state after the initial one, on the callback thread */
    SessionStateHolder(ClientSession.Callbacks callbacks, Consumer<SessionState> listener, SessionSeries series) {
        this.series = series;
        this.callbacks = callbacks;
        this.listener = listener;
    }

    /** Thread-safe. */
    SessionState state() {
        return state;
    }

    boolean isOver() {
        return state.isFinal();
    }

    void transitionTo(SessionState next) {
        if (next != state) {
            state = next;
            publish(next);
        }
    }

    void publish(SessionState next) {
        callbacks.later(() -> listener.accept(next));
        callbacks.direct(() -> series.directListeners.accept(next));
    }

    /** Records why authentication failed, before the session ends for that reason. */
    void refused(String why) {
        refusal = why;
    }

    /**
     * Fails a request because the session has ended.
     *
     * @param mayHaveHappened whether a server may have executed the request
     */
    void fail(Call<?> call, boolean mayHaveHappened) {
        Throwable ioFailure = series.ioFailure;
        if (ioFailure != null) {
            callbacks.complete(call.failed(ClientException.ofIoThread(call.path, mayHaveHappened, ioFailure)));
            return;
        }
        boolean isRefused = state == SessionState.AUTH_FAILED;
        callbacks.complete(call.failed(
                isRefused ? ErrorCode.AUTH_FAILED : ErrorCode.SESSION_EXPIRED,
                mayHaveHappened,
                isRefused ? "Authentication failed: " + refusal : "The session has ended: " + state));
    }
}
