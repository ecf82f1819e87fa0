package io.zookit.client;

import io.zookit.model.Acl;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state that the successive sessions of one client share. Only a long-lived client has more than one session. An expired
 * {@link ClientSession} is never reused, so code that is bound to it cannot act in its successor.
 */
final class SessionSeries {
    final ClientOptions options;
    final boolean isLongLived;

    /** What has ended the I/O thread, if it has failed. */
    volatile @Nullable Throwable ioFailure;

    final List<Acl> defaultAcl;
    final Credentials credentials = new Credentials();
    final ConnectFailures connectFailures = new ConnectFailures();
    final KeeperProtocol keeper = new KeeperProtocol();
    /** The state listeners that run on the I/O thread. */
    final StateListeners directListeners = new StateListeners();

    /** Receives, on the callback thread, the zxid up to which all events had arrived when a connection was lost. */
    LongConsumer lossListener = settledZxid -> {};

    private volatile @Nullable ClientSession latest;

    SessionSeries(ClientOptions options, boolean isLongLived) {
        this.options = options;
        this.isLongLived = isLongLived;
        this.defaultAcl = DefaultAcl.of(options);
    }

    /** Thread-safe. */
    ClientSession latest() {
        return Objects.requireNonNull(latest);
    }

    boolean isEmpty() {
        return latest == null;
    }

    void add(ClientSession session) {
        latest = session;
    }
}
