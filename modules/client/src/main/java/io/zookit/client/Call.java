package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.JuteReader;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request on its way: encoded by the thread that makes it, then owned by the I/O thread.
 *
 * @param <T> what its answer is read as
 */
final class Call<T> {
    /** How the body of a good answer is read. */
    interface Reading<T> {
        /**
         * @throws ClientException when the answer is a refusal
         */
        T read(JuteReader body);
    }

    /** What a request asks to hear later. */
    record Watching(Watches.Kind kind, String path, Consumer<WatchEvent> watcher) {}

    /**
     * What a request wants to hear no more.
     *
     * @param evenAlone whether the client forgets the watchers as well when no server hears of it
     */
    record Unwatching(WatchType type, String path, boolean evenAlone) {}

    /**
     * A watcher that is to hear no more of a path, while others may.
     *
     * @param removal has the server forget the watch, if there are no others
     */
    record Undoing(WatchType type, String path, Consumer<WatchEvent> watcher, Call<?> removal) {}

    final OpCode operation;
    /** Of the request on the wire. */
    int number;
    /** As the client names it; empty when the request is for no znode. */
    final String path;

    final byte[] body;
    final Reading<T> reading;
    final CompletableFuture<T> result;
    private final Room room;

    @Nullable
    Watching watching;

    /** There when the watcher has left before the watch was set. */
    @Nullable
    Undoing undoing;

    @Nullable
    Unwatching unwatching;

    /** Whether the answer of another connection would be of no use. */
    boolean forThisConnection;

    /** Whether this is a read whose connection ended after a later write had been sent. Resent, it could return the effect of that write. */
    boolean overtaken;
    /** The client's chroot, for error messages; empty if it has none. */
    String chroot = "";

    /** The number of this request on its connection. */
    int xid;
    /** When the request was put into the output buffer of that connection. */
    long sentAt;
    /** When the client gives up waiting for a connection; set when the I/O thread takes the call. */
    long patienceEnds;
    /** How many connections have ended while this was the first request without an answer. */
    int losses;
    /** Up to where the server had come when it answered; set before the answer is read. */
    long zxid;

    Call(OpCode operation, String path, byte[] body, Reading<T> reading, CompletableFuture<T> result, Room room) {
        this.operation = operation;
        this.number = operation.code();
        this.path = path;
        this.body = body;
        this.reading = reading;
        this.result = result;
        this.room = room;
    }

    /** Whether asking twice is the same as asking once. */
    boolean isRepeatable() {
        return !forThisConnection && (isRead() || operation == OpCode.CLOSE_SESSION);
    }

    /** Whether the request can change a znode. */
    boolean isWrite() {
        return !forThisConnection && !isRepeatable();
    }

    private boolean isRead() {
        return isRead(operation);
    }

    static boolean isRead(OpCode operation) {
        return switch (operation) {
            case EXISTS,
                    GET_DATA,
                    GET_CHILDREN,
                    GET_CHILDREN2,
                    GET_ACL,
                    SYNC,
                    MULTI_READ,
                    GET_EPHEMERALS,
                    GET_ALL_CHILDREN_NUMBER,
                    WHO_AM_I,
                    ADD_WATCH,
                    CHECK_WATCHES,
                    REMOVE_WATCHES -> true;
            default -> false;
        };
    }

    /** Reads the answer. The returned step tells the caller. */
    Runnable answered(JuteReader reply) {
        T value;
        try {
            value = reading.read(reply);
        } catch (ClientException refusal) {
            return failed(refusal);
        }
        return () -> {
            room.give(body.length);
            result.complete(value);
        };
    }

    /** The step that tells the caller that the server has refused the request, or could not say what has become of it. */
    Runnable refused(ErrorCode code) {
        boolean open =
                switch (code) {
                    case SYSTEM_ERROR, CONNECTION_LOSS, OPERATION_TIMEOUT, REQUEST_TIMEOUT -> !isRead();
                    default -> false;
                };
        return failed(code, open, path.isEmpty() ? code.toString() : code + ": " + path);
    }

    /** The step that tells the caller of a failure. */
    Runnable failed(ErrorCode code, boolean mayHaveHappened, String why) {
        return failed(new ClientException(code, path, mayHaveHappened, overtaken, why));
    }

    /** The path in a {@code NO_NODE} error is relative to the chroot, which may itself be what is missing. */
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

    private Runnable failed(ClientException cause) {
        ClientException failure = withChroot(cause);
        return () -> {
            room.give(body.length);
            result.completeExceptionally(failure);
        };
    }
}
