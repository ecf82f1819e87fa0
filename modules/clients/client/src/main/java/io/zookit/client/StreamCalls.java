package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RequestEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Sends the requests of a {@link ChangeStream} through the client's session. This class also removes individual
 * watchers.
 */
final class StreamCalls implements StreamRequests {
    /** Gives access to the session's threads. */
    interface SessionThreads {
        /** Runs a task on the I/O thread, passing it the session and the current time. */
        void execute(Step step);

        /** Runs a task on the callback thread. */
        void later(Runnable step);
    }

    /** A task that uses the session. */
    interface Step {
        void run(ClientSession session, long now);
    }

    /**
     * A placeholder operation for requests that replay changes, because ZooKeeper defines no such operation. The code
     * that is sent is the one in {@link ChangesRequest}.
     */
    private static final OpCode CHANGES = OpCode.NOTIFICATION;

    private static final int CHANGE_BYTES_MIN = 16;
    /** Effectively unlimited: a stream limits its own pending requests. */
    private static final long ANY_BYTES = Long.MAX_VALUE / 2;

    private final ServerList servers;
    private final SessionThreads threads;
    private final OutstandingBytesLimit bytesLimit = new OutstandingBytesLimit(ANY_BYTES);

    StreamCalls(ServerList servers, SessionThreads threads) {
        this.servers = servers;
        this.threads = threads;
    }

    @Override
    public CompletableFuture<Long> watch(String path, Consumer<WatchEvent> watcher) {
        Call<String> call = call(
                OpCode.ADD_WATCH,
                path,
                RequestEncoder.pathAndInt(servers.toServer(path), WatchMode.PERSISTENT_RECURSIVE.code()),
                response -> path);
        call.watching = new Call.WatchRegistration(Watches.Kind.PERSISTENT_RECURSIVE, servers.toServer(path), watcher);
        return send(call).thenApply(set -> call.zxid);
    }

    @Override
    public CompletableFuture<Long> sync(String path) {
        Call<String> call = call(OpCode.SYNC, path, RequestEncoder.path(servers.toServer(path)), response -> path);
        return send(call).thenApply(synced -> call.zxid);
    }

    @Override
    public void unwatch(String path, Consumer<WatchEvent> watcher) {
        unwatch(path, WatchType.PERSISTENT_RECURSIVE, watcher);
    }

    /** Removes one watcher, and the server's watch if no other watcher needs it. */
    void unwatch(String path, WatchType type, Consumer<WatchEvent> watcher) {
        String name = servers.toServer(path);
        Call.WatcherRemoval watcherRemoval = new Call.WatcherRemoval(
                type,
                name,
                watcher,
                removed -> call(
                        OpCode.REMOVE_WATCHES,
                        path,
                        RequestEncoder.pathAndInt(name, removed.code()),
                        response -> path));
        threads.execute((session, now) -> session.unwatch(watcherRemoval, now));
    }

    @Override
    public CompletableFuture<Listing> list(String path) {
        Call<Children> call = call(
                OpCode.GET_CHILDREN2,
                path,
                RequestEncoder.pathWithoutWatch(servers.toServer(path)),
                response -> withoutConfig(path, Responses.children(response)));
        return send(call).handle((children, failure) -> {
            if (failure == null) {
                return new Listing(children, ErrorCode.OK, call.zxid);
            }
            if (failure instanceof ClientException known
                    && (known.code() == ErrorCode.NO_NODE || known.code() == ErrorCode.NO_AUTH)) {
                return new Listing(null, known.code(), call.zxid);
            }
            throw new CompletionException(failure);
        });
    }

    private Children withoutConfig(String path, Children children) {
        return servers.toServer(path).equals(ZnodePath.ZOOKEEPER)
                ? new Children(
                        children.names().stream()
                                .filter(name -> !isConfig(ZnodePath.child(path, name)))
                                .toList(),
                        children.stat())
                : children;
    }

    @Override
    public boolean isConfig(String path) {
        return servers.toServer(path).equals(ZnodePath.CONFIG);
    }

    @Override
    public CompletableFuture<Part> changes(String path, long since) {
        JuteWriter body = new JuteWriter(64);
        body.writeString(servers.toServer(path));
        body.writeLong(since);
        Call<Part> call = call(CHANGES, path, body.toByteArray(), this::part);
        call.number = ChangesRequest.NUMBER;
        return send(call).thenApply(part -> new Part(part.knownAfter(), part.upTo(), call.zxid, part.changes()));
    }

    private Part part(JuteReader response) {
        long knownAfter = response.readLong();
        long upTo = response.readLong();
        List<WatchEvent> changes = new ArrayList<>();
        for (int left = response.readVectorCount(CHANGE_BYTES_MIN); left > 0; left--) {
            WatchEvent.Type type = WatchEvent.Type.ofCode(response.readInt());
            long zxid = response.readLong();
            String path = servers.toClient(response.readRequiredString());
            if (!isConfig(path)) {
                changes.add(new WatchEvent(type, path, zxid));
            }
        }
        return new Part(knownAfter, upTo, upTo, changes);
    }

    @Override
    public void later(Runnable step) {
        threads.later(step);
    }

    private <T> Call<T> call(OpCode operation, String path, byte[] body, Call.Decoder<T> decoder) {
        Call<T> call = new Call<>(operation, path, body, decoder, new CompletableFuture<>(), bytesLimit);
        call.forThisConnection = true;
        return call;
    }

    private <T> CompletableFuture<T> send(Call<T> call) {
        bytesLimit.take(call.body.length);
        threads.execute((session, now) -> session.submit(call, now));
        return call.result;
    }
}
