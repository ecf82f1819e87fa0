package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.ControlRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A client of the server in this process, to which ACLs, quotas and the audit log apply as to any other. It has no
 * watches or ephemeral znodes, so it opens a new session when the previous one has ended. Thread-safe. Calls block, and
 * throw {@link ServerBusyException} or {@link MemoryLimitException}.
 */
public final class InProcessClient implements ZnodeSession, AutoCloseable {
    /** The approximate heap size of a name without its characters. */
    public static final int NAME_BYTES = 48;

    private static final long TIMEOUT_SECONDS = 10;

    private final Supplier<InProcessSession> opener;
    private final long responseBytesMax;
    private final LongPredicate memory;

    // Guarded by this.
    private @Nullable InProcessSession session;

    /**
     * Creates a client without connecting.
     *
     * @param peer the address and certificates of the user
     * @param credentials the credentials for the scheme, or {@code null} for an anonymous client
     * @param responseBytesMax the memory for the responses of one call
     * @param memory receives the total heap that a call is about to hold, and returns whether it may; must not block
     * @param ended called when a session ends; must not block
     */
    public InProcessClient(
            WatchedServer server,
            PeerFacts peer,
            String scheme,
            byte @Nullable [] credentials,
            long responseBytesMax,
            LongPredicate memory,
            Runnable ended) {
        this.memory = memory;
        this.opener = () -> InProcessSession.open(server, peer, ended, scheme, credentials);
        this.responseBytesMax = responseBytesMax;
    }

    /** Sends a request, and returns its response even if that is an error. */
    public Response attempt(ZnodeRequest request) {
        Response response = await(send(request, newBudget()));
        if (response.error() == Response.TOO_LARGE) {
            throw new MemoryLimitException("the children or data of " + request.path(), responseBytesMax);
        }
        return response;
    }

    /**
     * Pipelines one read for each path, and returns the responses in order. A response that exceeds the batch's memory
     * budget is discarded, and is requested again individually when the iteration reaches it.
     */
    public Iterable<Response> sendAll(OpCode operation, List<String> paths) {
        LongPredicate budget = newBudget();
        List<CompletableFuture<Response>> responses = paths.stream()
                .map(path -> send(ZnodeRequest.read(operation, path), budget))
                .toList();
        return () -> IntStream.range(0, paths.size())
                .mapToObj(i -> {
                    Response response = await(responses.get(i));
                    return response.error() == Response.TOO_LARGE
                            ? attempt(ZnodeRequest.read(operation, paths.get(i)))
                            : response;
                })
                .iterator();
    }

    /** Sends a {@link ControlRequest}, and returns its response even if that is an error. The server bounds its size. */
    public Response control(int action, long argument, byte[] payload) {
        return await(session()
                .sendRequest(
                        ControlRequest.NUMBER,
                        ControlRequest.encode(OptionalLong.empty(), action, argument, payload),
                        length -> true));
    }

    private LongPredicate newBudget() {
        AtomicLong used = new AtomicLong();
        return length -> {
            long total = used.addAndGet(length);
            return total <= responseBytesMax && memory.test(total);
        };
    }

    /** Decodes a list of children, whose names may take twice the memory of a response. */
    public List<String> childNames(Response response, String path) {
        ResponseBytes body = response.bytes();
        int count = body.readInt();
        long bytes = (long) count * NAME_BYTES + body.remaining();
        if (bytes > 2 * responseBytesMax || !memory.test(bytes)) {
            throw new MemoryLimitException("the " + count + " children of " + path, 2 * responseBytesMax);
        }
        List<String> names = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            names.add(body.readName());
        }
        return names;
    }

    @Override
    public Iterator<Reply<Stat>> stats(List<String> paths) {
        return read(OpCode.EXISTS, paths, (response, path) -> response.body().readStat());
    }

    @Override
    public Iterator<Reply<byte[]>> data(List<String> paths) {
        return read(OpCode.GET_DATA, paths, (response, path) -> response.body().readBuffer());
    }

    @Override
    public Iterator<Reply<List<Acl>>> acls(List<String> paths) {
        return read(OpCode.GET_ACL, paths, (response, path) -> response.body().readAcls());
    }

    @Override
    public Iterator<Reply<List<String>>> children(List<String> paths) {
        return read(OpCode.GET_CHILDREN, paths, this::childNames);
    }

    private <T> Iterator<Reply<T>> read(
            OpCode operation, List<String> paths, BiFunction<Response, String, @Nullable T> decoder) {
        Iterator<Response> responses = sendAll(operation, paths).iterator();
        return paths.stream()
                .map(path -> {
                    Response response = responses.next();
                    ErrorCode code = response.code();
                    return new Reply<T>(path, code, code == ErrorCode.OK ? decoder.apply(response, path) : null);
                })
                .iterator();
    }

    @Override
    public List<ErrorCode> execute(List<List<Write>> transactions) {
        // The size of a write bounds the size of its response.
        List<CompletableFuture<Response>> sent = transactions.stream()
                .map(each -> send(ZnodeRequest.of(each), length -> true))
                .toList();
        List<ErrorCode> errors = new ArrayList<>();
        for (int i = 0; i < sent.size(); i++) {
            Response response = await(sent.get(i));
            errors.add(Write.needsMulti(transactions.get(i)) ? response.readMultiError() : response.code());
        }
        return errors;
    }

    @Override
    public long sync() {
        Response response = attempt(ZnodeRequest.read(OpCode.SYNC, ZnodePath.ROOT));
        if (response.code() != ErrorCode.OK) {
            throw new ServerBusyException("the server cannot synchronize with a leader: " + response.code());
        }
        return response.zxid();
    }

    private CompletableFuture<Response> send(ZnodeRequest request, LongPredicate budget) {
        return session().sendRequest(request.operation().code(), request.body(), budget);
    }

    private synchronized InProcessSession session() {
        if (session == null || session.isOver()) {
            session = opener.get();
        }
        return session;
    }

    private static Response await(CompletableFuture<Response> response) {
        try {
            return response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException ended) {
            Throwable reason = ended.getCause();
            throw new ServerBusyException(
                    reason == null ? "the session has ended" : String.valueOf(reason.getMessage()));
        } catch (TimeoutException late) {
            throw new ServerBusyException("the server did not respond within " + TIMEOUT_SECONDS + " seconds");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new ServerBusyException("the server is stopping");
        }
    }

    @Override
    public synchronized void close() {
        if (session != null) {
            session.close();
        }
        session = null;
    }
}
