package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A pending request. The calling thread encodes it; afterwards it is used only by the I/O thread.
 *
 * @param <T> the type of the result
 */
final class Call<T> {
    /** Decodes the body of a successful response. */
    interface Decoder<T> {
        /** @throws ClientException if the body reports an error */
        T read(JuteReader body);
    }

    /**
     * The step that completes a request's future.
     *
     * @param direct whether it runs on the I/O thread instead of the callback thread
     */
    record Completion(boolean direct, Runnable step) {}

    /** The watch that a request sets. */
    record WatchRegistration(Watches.Kind kind, String path, Consumer<WatchEvent> watcher) {}

    /**
     * The watches that a request removes.
     *
     * @param evenAlone whether to remove the watchers locally if no server is connected
     */
    record WatchRemoval(WatchType type, String path, boolean evenAlone) {}

    /**
     * The removal of one watcher from a path; other watchers remain.
     *
     * @param removal creates the request that removes the server's watches of a type
     */
    record WatcherRemoval(
            WatchType type, String path, Consumer<WatchEvent> watcher, Function<WatchType, Call<?>> removal) {}

    final OpCode operation;
    /** The operation code on the wire. */
    int number;
    /** The path without the chroot; empty if the request has no path. */
    final String path;

    final byte[] body;
    /** The body for a server other than Zookit, which may not tolerate further fields. */
    byte[] standardBody;

    final Decoder<T> decoder;
    final CompletableFuture<T> result;
    private final OutstandingBytesLimit bytesLimit;

    @Nullable
    WatchRegistration watching;

    /**
     * Set if the application removed this request's watcher before the response arrived. The watcher is then not
     * registered.
     */
    @Nullable
    WatcherRemoval watcherRemoval;

    @Nullable
    WatchRemoval watchRemoval;

    /** Whether the I/O thread completes the future. */
    boolean direct;

    /** Whether the request is meaningful only on the current connection, and so is never resent. */
    boolean forThisConnection;

    /**
     * The {@link KeeperFeatures} flags that this request requires. If the server has not announced them, the request
     * fails with {@code UNIMPLEMENTED} without being sent.
     */
    int requiredFeatures = KeeperFeatures.NONE;

    /**
     * Whether the request reads the feature flags. An error response to such a request means that the server has no
     * feature flags.
     */
    boolean readsFeatures;

    /**
     * Whether this is a read whose connection ended after a later write had been sent. Resending the read could return
     * the effect of that write.
     */
    boolean overtaken;
    /** The client's chroot, for error messages; empty if it has none. */
    String chroot = "";

    /** The request's id on its connection. */
    int xid;
    /** When the request was put into the output buffer of that connection. */
    long sentAt;
    /** The deadline for getting a connection; set when the I/O thread accepts the call. */
    long connectionDeadline;
    /** The number of connections lost while this was the oldest outstanding request. */
    int losses;
    /** The zxid in the response header; set before the body is decoded. */
    long zxid;

    Call(
            OpCode operation,
            String path,
            byte[] body,
            Decoder<T> decoder,
            CompletableFuture<T> result,
            OutstandingBytesLimit bytesLimit) {
        this.operation = operation;
        this.number = operation.code();
        this.path = path;
        this.body = body;
        this.standardBody = body;
        this.decoder = decoder;
        this.result = result;
        this.bytesLimit = bytesLimit;
    }

    /** Returns whether the request can safely be resent. */
    boolean isRepeatable() {
        return !forThisConnection && (isRead() || operation == OpCode.CLOSE_SESSION);
    }

    /** Whether the request can change a znode. */
    boolean isWrite() {
        return !forThisConnection && !isRepeatable();
    }

    private boolean isRead() {
        return RelayConnect.isRepeatable(operation);
    }

    /** Decodes the response and returns the callback that completes the future. */
    Completion answered(JuteReader reply) {
        T value;
        try {
            value = decoder.read(reply);
        } catch (ClientException refusal) {
            return failed(refusal);
        }
        return new Completion(direct, () -> {
            bytesLimit.release(body.length);
            result.complete(value);
        });
    }

    /**
     * Returns the callback that fails the future with the server's error code. Some codes leave the outcome of a write
     * unknown.
     */
    Completion refused(ErrorCode code) {
        boolean open = switch (code) {
            case SYSTEM_ERROR, CONNECTION_LOSS, OPERATION_TIMEOUT, REQUEST_TIMEOUT -> !isRead();
            default -> false;
        };
        return failed(code, open, ClientException.messageOf(code, path));
    }

    /** Returns the callback that fails the future. */
    Completion failed(ErrorCode code, boolean mayHaveHappened, String why) {
        return failed(new ClientException(code, path, mayHaveHappened, overtaken, why));
    }

    /** Adds the chroot to the message of a {@code NO_NODE} error, because the missing znode may be the chroot. */
    private ClientException withChroot(ClientException failure) {
        if (failure.code() != ErrorCode.NO_NODE || chroot.isEmpty()) {
            return failure;
        }
        boolean creates = operation == OpCode.CREATE
                || operation == OpCode.CREATE2
                || operation == OpCode.CREATE_CONTAINER
                || operation == OpCode.CREATE_TTL;
        boolean chrootMissing = failure.path().equals(ZnodePath.ROOT) || (creates && path.lastIndexOf('/') == 0);
        String hint = chrootMissing
                ? " (the chroot " + chroot + " does not exist; createWithParents creates it)"
                : " (relative to the chroot " + chroot + ", which must exist)";
        return new ClientException(failure.code(), failure.path(), false, failure.getMessage() + hint);
    }

    Completion failed(ClientException cause) {
        ClientException failure = withChroot(cause);
        return new Completion(direct, () -> {
            bytesLimit.release(body.length);
            result.completeExceptionally(failure);
        });
    }
}
