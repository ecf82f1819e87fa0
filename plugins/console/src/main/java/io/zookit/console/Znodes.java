package io.zookit.console;

import io.zookit.console.ServerSession.Answer;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.JuteReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes znodes on behalf of one client, subject to the server's ACL checks. Thread-safe. Each call blocks
 * until its response arrives.
 */
final class Znodes implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 10;

    /** The approximate heap size of a name without its characters. */
    static final int NAME_BYTES = 48;

    private final WatchedServer server;
    private final PeerFacts peer;
    private final byte @Nullable [] credentials;
    private final Runnable rests;
    // Guarded by this.
    private @Nullable ServerSession session;

    /**
     *
     * @param peer the client's address and certificates
     * @param credentials {@code user:password}, or {@code null} for an anonymous client
     * @param rests called when an idle session ends; must not block
     */
    Znodes(WatchedServer server, PeerFacts peer, byte @Nullable [] credentials, Runnable rests) {
        this.server = server;
        this.peer = peer;
        this.credentials = credentials;
        this.rests = rests;
    }

    /** The data and stat of a znode. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared with equals().
    record Value(byte[] bytes, Stat stat) {}

    /** Returns whether a response reports that the znode is missing or that the client may not read it. */
    static boolean isAbsent(Answer answer) {
        return answer.error() == ErrorCode.NO_NODE.code() || answer.error() == ErrorCode.NO_AUTH.code();
    }

    /** Returns whether a path is in the {@code /zookeeper} subtree, which the server maintains. */
    static boolean isSystem(String path) {
        return path.equals(ZnodePath.ZOOKEEPER) || path.startsWith(ZnodePath.ZOOKEEPER + "/");
    }

    /**
     * Returns whether the server has masked the password hash of an ACL entry. Writing a masked entry back would lock
     * out the user that the entry refers to.
     */
    static boolean isMasked(Acl entry) {
        return entry.id().scheme().equals("digest") && entry.id().id().endsWith(":x");
    }

    /**
     * Decodes a list of children.
     *
     * @throws RefusedException if the names would take more than twice {@link ResponseLimits#BUFFER_BYTES}
     */
    static List<String> childNames(JuteReader body, String path) {
        int count = body.readInt();
        if ((long) count * NAME_BYTES + body.remaining() > 2 * ResponseLimits.BUFFER_BYTES) {
            throw new RefusedException(
                    RefusedException.TOO_LARGE,
                    "the " + count + " children of " + ResponseLimits.abbreviate(path)
                            + " exceed the console's limit; use zkCli.sh");
        }
        List<String> names = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            names.add(body.readString());
        }
        return names;
    }

    /** Returns the stats of several znodes in the given order, with {@code null} for a deleted znode. */
    List<@Nullable Stat> stats(List<String> paths) {
        List<@Nullable Stat> stats = new ArrayList<>();
        for (Answer answer : sendAll(OpCode.EXISTS, paths)) {
            stats.add(answer.error() == ErrorCode.OK.code() ? answer.body().readStat() : null);
        }
        return stats;
    }

    Value value(String path) {
        JuteReader body = execute(ZnodeRequest.read(OpCode.GET_DATA, path));
        byte[] bytes = body.readBuffer();
        return new Value(bytes == null ? new byte[0] : bytes, body.readStat());
    }

    /** Returns the number of znodes in a subtree, including the subtree's root. */
    int subtreeSize(String path) {
        return 1
                + execute(ZnodeRequest.read(OpCode.GET_ALL_CHILDREN_NUMBER, path))
                        .readInt();
    }

    /**
     * Sends a request, and returns the body of its response.
     *
     * @throws RefusedException if the server returns an error
     */
    JuteReader execute(ZnodeRequest request) {
        return check(attempt(request), request);
    }

    /** Sends a request, and returns its response even if that is an error. */
    Answer attempt(ZnodeRequest request) {
        Answer answer = await(send(request, new AtomicLong(ResponseLimits.BUFFER_BYTES)));
        if (answer.error() == Answer.TOO_LARGE) {
            throw new RefusedException(
                    RefusedException.TOO_LARGE,
                    "the children or data of " + ResponseLimits.abbreviate(request.path())
                            + " exceed the console's limit of " + ResponseLimits.BUFFER_BYTES + " bytes; use zkCli.sh");
        }
        return answer;
    }

    /** Pipelines writes, and returns their responses in order. */
    List<Answer> attemptAll(List<ZnodeRequest> requests) {
        List<CompletableFuture<Answer>> sent = requests.stream()
                .map(request -> send(request, new AtomicLong(ResponseLimits.BUFFER_BYTES)))
                .toList();
        return sent.stream().map(Znodes::await).toList();
    }

    /**
     * Pipelines one read for each path, and returns the responses in order. A response that exceeds the batch's memory
     * budget is discarded, and is requested again individually when the iteration reaches it.
     */
    Iterable<Answer> sendAll(OpCode operation, List<String> paths) {
        AtomicLong budget = new AtomicLong(ResponseLimits.BUFFER_BYTES);
        List<CompletableFuture<Answer>> responses = paths.stream()
                .map(path -> send(ZnodeRequest.read(operation, path), budget))
                .toList();
        return () -> IntStream.range(0, paths.size())
                .mapToObj(i -> {
                    Answer answer = await(responses.get(i));
                    return answer.error() == Answer.TOO_LARGE
                            ? attempt(ZnodeRequest.read(operation, paths.get(i)))
                            : answer;
                })
                .iterator();
    }

    private CompletableFuture<Answer> send(ZnodeRequest request, AtomicLong budget) {
        return session().sendRequest(request.operation(), request.body(), budget);
    }

    private synchronized ServerSession session() {
        ServerSession current = session;
        if (current == null || current.isOver()) {
            current = ServerSession.open(server, peer, rests, credentials);
            session = current;
        }
        return current;
    }

    /**
     * Like {@link #check(Answer, String)}, but reports the parent's path if the error is caused by a missing parent or
     * the parent's ACL.
     */
    static JuteReader check(Answer answer, ZnodeRequest request) {
        boolean parent = request.operation() == OpCode.CREATE
                ? isAbsent(answer)
                : request.operation() == OpCode.DELETE && answer.error() == ErrorCode.NO_AUTH.code();
        return check(answer, parent ? ZnodePath.parent(request.path()) : request.path());
    }

    /**
     * Returns the body of a response.
     *
     * @throws RefusedException if the response is an error
     */
    static JuteReader check(Answer answer, String path) {
        if (answer.error() == ErrorCode.OK.code()) {
            return answer.body();
        }
        throw RefusedException.of(
                Arrays.stream(ErrorCode.values())
                        .filter(error -> error.code() == answer.error())
                        .findFirst()
                        .orElse(ErrorCode.SYSTEM_ERROR),
                ResponseLimits.abbreviate(path));
    }

    private static Answer await(CompletableFuture<Answer> response) {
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
