package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RequestEncoder;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Validates the requests of a {@link Client}, bounds their total size, and passes them to the I/O thread. Thread-safe. */
final class RequestSender implements StreamCalls.SessionThreads {
    /** The maximum total size of pending requests. */
    private static final long WAITING_BYTES_MAX = 64L * 1024 * 1024;

    private static final int CLOSE_TIMEOUT_MILLIS = 5_000;

    private final ServerList servers;
    private final SessionSeries series;
    /** The only session in which to send, or null to use whichever is the latest when the I/O thread takes the request. */
    private final @Nullable ClientSession bound;

    private final ClientEnvironment environment;
    private final SessionExecutor driver;
    private final Delivery delivery;
    private final OutstandingBytesLimit bytesLimit;

    RequestSender(ServerList servers, SessionSeries series, ClientEnvironment environment, SessionExecutor driver) {
        this.servers = servers;
        this.series = series;
        this.bound = null;
        this.environment = environment;
        this.driver = driver;
        this.delivery = Delivery.QUEUED;
        this.bytesLimit = new OutstandingBytesLimit(WAITING_BYTES_MAX);
    }

    private RequestSender(
            RequestSender base, Delivery delivery, @Nullable ClientSession bound, OutstandingBytesLimit bytesLimit) {
        this.servers = base.servers;
        this.series = base.series;
        this.bound = bound;
        this.environment = base.environment;
        this.driver = base.driver;
        this.delivery = delivery;
        this.bytesLimit = bytesLimit;
    }

    /** Returns a sender for the same session. It has its own size limit, which undelivered responses of this one cannot use up. */
    RequestSender with(Delivery other) {
        return new RequestSender(this, other, bound, new OutstandingBytesLimit(WAITING_BYTES_MAX));
    }

    /** Returns a sender that shares this one's size limit, and whose requests fail once the given session has ended. */
    RequestSender boundTo(ClientSession session) {
        return new RequestSender(this, delivery, session, bytesLimit);
    }

    ClientSession session() {
        return bound == null ? series.latest() : bound;
    }

    boolean isLongLived() {
        return series.isLongLived && bound == null;
    }

    boolean isCallbackThread() {
        return driver.isCallbackThread();
    }

    boolean hasPendingRequests() {
        return bytesLimit.hasPendingRequests();
    }

    /** Returns the form in which the session stores a watcher. */
    Consumer<WatchEvent> registered(Consumer<WatchEvent> watcher) {
        return delivery == Delivery.DIRECT ? new DirectWatcher(watcher) : watcher;
    }

    <T> CompletableFuture<T> send(OpCode operation, String path, byte[] body, Call.Decoder<T> decoder) {
        return send(call(operation, path, body, decoder));
    }

    <T> Call<T> call(OpCode operation, String path, byte[] body, Call.Decoder<T> decoder) {
        ResponseFuture<T> response = newFuture(RelayConnect.isRepeatable(operation));
        Call<T> call = new Call<>(operation, path, body, decoder, response, bytesLimit);
        call.chroot = servers.chroot();
        call.direct = delivery != Delivery.QUEUED;
        return call;
    }

    <T> CompletableFuture<T> send(Call<T> call) {
        return admit(call, () -> session().submit(call, now()));
    }

    <T> CompletableFuture<T> read(
            OpCode operation,
            String path,
            Call.Decoder<T> decoder,
            Watches.Kind kind,
            @Nullable Consumer<WatchEvent> watcher) {
        String name = toServer(path);
        Call<T> call = call(operation, path, RequestEncoder.pathAndWatch(name, watcher != null), decoder);
        call.watching = watcher == null ? null : new Call.WatchRegistration(kind, name, registered(watcher));
        return send(call);
    }

    <T> CompletableFuture<T> control(OptionalLong serverId, int action, long argument, Call.Decoder<T> decoder) {
        return control(ControlRequest.encode(serverId, action, argument, new byte[0]), decoder);
    }

    <T> CompletableFuture<T> control(byte[] body, Call.Decoder<T> decoder) {
        Call<T> call = call(OpCode.NOTIFICATION, "", body, decoder);
        call.number = ControlRequest.NUMBER;
        return send(call);
    }

    private <T> CompletableFuture<T> admit(Call<T> call, Runnable submission) {
        if (bytesLimit.take(call.body.length)) {
            driver.execute(submission);
        } else {
            call.result.completeExceptionally(new ClientException(
                    ErrorCode.THROTTLED_OP,
                    call.path,
                    false,
                    "Outstanding requests have reached the limit of " + WAITING_BYTES_MAX
                            + " bytes. Wait for responses before sending more requests."));
        }
        return call.result;
    }

    long now() {
        return TimeUnit.NANOSECONDS.toMillis(environment.nanoTime());
    }

    String toServer(Change change) {
        return change instanceof Change.Create create && create.mode().isSequential()
                ? toServer(create.path(), true)
                : toServer(change.path());
    }

    String toServer(String path) {
        return toServer(path, false);
    }

    /**
     * Validates a path and prepends the chroot. A sequential path may end with a slash: the name is then only the
     * sequence number.
     */
    String toServer(String path, boolean sequential) {
        String problem = ZnodePath.problem(sequential ? path + "1" : path);
        if (problem != null) {
            throw new IllegalArgumentException("Path \"" + path + "\": " + problem);
        }
        return servers.toServer(path);
    }

    <T> ResponseFuture<T> newFuture(boolean read) {
        return new ResponseFuture<>(
                () -> driver.isIoThread() || (delivery == Delivery.QUEUED && driver.isCallbackThread()), read);
    }

    CompletableFuture<Boolean> authenticate(String scheme, byte[] secret) {
        byte[] own = secret.clone();
        Call<Boolean> call = call(OpCode.AUTH, "", new byte[0], response -> true);
        return admit(call, () -> session().authenticate(scheme, own, call, now()));
    }

    void close() {
        series.latest().releaseLease();
        Call<Boolean> call = call(OpCode.CLOSE_SESSION, "", new byte[0], response -> true);
        driver.execute(() -> series.latest().close(call, CLOSE_TIMEOUT_MILLIS, now()));
        // Without a response, the servers end the session after its timeout.
        driver.awaitTermination(TimeUnit.SECONDS.toMillis(1) + CLOSE_TIMEOUT_MILLIS);
    }

    @Override
    public void execute(StreamCalls.Step step) {
        driver.execute(() -> step.run(session(), now()));
    }

    @Override
    public void later(Runnable step) {
        if (delivery == Delivery.QUEUED) {
            driver.later(step);
        } else {
            driver.direct(step);
        }
    }
}
