package io.zookit.client;

import io.zookit.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages the open {@link ChangeStream} instances of a client. Used only by the callback thread, except for
 * {@link #open}.
 */
final class ChangeStreams {
    private final StreamRequests requests;
    private final boolean isLongLived;
    private final Supplier<@Nullable Throwable> ioFailure;
    private final List<ChangeStream> streams = new ArrayList<>();
    private SessionState state = SessionState.CONNECTING;

    /** @param ioFailure returns what has ended the I/O thread, if it has failed */
    ChangeStreams(StreamRequests requests, boolean isLongLived, Supplier<@Nullable Throwable> ioFailure) {
        this.ioFailure = ioFailure;
        this.isLongLived = isLongLived;
        this.requests = requests;
    }

    /** Opens a stream. Thread-safe. */
    ChangeStream open(String path, long since, ChangeListener listener) {
        ChangeStream stream = new ChangeStream(path, since, listener, requests);
        requests.later(() -> {
            streams.removeIf(ChangeStream::isEnded);
            streams.add(stream);
            applyState(stream);
        });
        return stream;
    }

    void state(SessionState next) {
        state = isLongLived && next == SessionState.EXPIRED ? SessionState.CONNECTING : next;
        List.copyOf(streams).forEach(this::applyState);
    }

    private void applyState(ChangeStream stream) {
        Throwable cause = ioFailure.get();
        if (cause != null) {
            stream.end(ClientException.ofIoThread("", false, cause));
        } else if (state.isFinal()) {
            stream.end(new ClientException(
                    state == SessionState.AUTH_FAILED ? ErrorCode.AUTH_FAILED : ErrorCode.SESSION_EXPIRED,
                    "",
                    false,
                    "The session has ended: " + state));
        } else if (state != SessionState.CONNECTING) {
            stream.served();
        }
    }

    /**
     * Called when the connection is lost.
     *
     * @param settled all events up to this zxid have been received
     */
    void lost(long settled) {
        List.copyOf(streams).forEach(stream -> stream.lost(settled));
    }
}
