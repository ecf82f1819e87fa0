package io.zookit.console;

import io.zookit.console.ServerSession.Answer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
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
    private static final int SMALL_BYTES = 128;
    private static final long PATIENCE_SECONDS = 10;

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
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Value(byte[] bytes, Stat stat) {}

    /** Returns whether a response reports that the znode is missing or that the client may not read it. */
    static boolean isAbsent(Answer answer) {
        return answer.error() == ErrorCode.NO_NODE.code() || answer.error() == ErrorCode.NO_AUTH.code();
    }

    /** Returns the names of the children, in no particular order. */
    List<String> children(String path) {
        return answered(ask(OpCode.GET_CHILDREN, pathAndFlag(path)), path).readStrings();
    }

    /** Returns the stats of several znodes in the given order, with {@code null} for a deleted znode. */
    List<@Nullable Stat> stats(List<String> paths) {
        List<@Nullable Stat> stats = new ArrayList<>();
        for (Answer answer : askAll(OpCode.EXISTS, paths)) {
            stats.add(answer.error() == ErrorCode.OK.code() ? answer.body().readStat() : null);
        }
        return stats;
    }

    Value value(String path) {
        JuteReader body = answered(ask(OpCode.GET_DATA, pathAndFlag(path)), path);
        byte[] bytes = body.readBuffer();
        return new Value(bytes == null ? new byte[0] : bytes, body.readStat());
    }

    List<Acl> acl(String path) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(path);
        return answered(ask(OpCode.GET_ACL, body.toByteArray()), path).readAcls();
    }

    /** Replaces the data if the version matches. */
    Stat set(String path, byte[] data, int version) {
        JuteWriter body = new JuteWriter(SMALL_BYTES + data.length);
        body.writeString(path);
        body.writeBuffer(data);
        body.writeInt(version);
        return answered(ask(OpCode.SET_DATA, body.toByteArray()), path).readStat();
    }

    /** Creates a persistent znode. */
    void create(String path, byte[] data, List<Acl> acl) {
        JuteWriter body = new JuteWriter(SMALL_BYTES + data.length);
        body.writeString(path);
        body.writeBuffer(data);
        body.writeAcls(acl);
        body.writeInt(CreateMode.PERSISTENT.flag());
        answered(ask(OpCode.CREATE, body.toByteArray()), path);
    }

    /** Deletes a childless znode if its data version matches. */
    void delete(String path, int version) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(path);
        body.writeInt(version);
        answered(ask(OpCode.DELETE, body.toByteArray()), path);
    }

    /**
     * Pipelines one read for each path, and returns the responses in order. Responses beyond the budget of the batch are discarded, and are
     * requested again one at a time during the iteration.
     */
    Iterable<Answer> askAll(OpCode operation, List<String> paths) {
        AtomicLong budget = new AtomicLong(ResponseLimits.BUFFER_BYTES);
        List<CompletableFuture<Answer>> asked = paths.stream()
                .map(path -> session().ask(operation, pathAndFlag(path), budget))
                .toList();
        return () -> IntStream.range(0, paths.size())
                .mapToObj(i -> {
                    Answer answer = await(asked.get(i));
                    return answer.error() == Answer.TOO_LARGE
                            ? withinLimit(ask(operation, pathAndFlag(paths.get(i))), paths.get(i))
                            : answer;
                })
                .iterator();
    }

    private static Answer withinLimit(CompletableFuture<Answer> asked, String path) {
        Answer answer = await(asked);
        if (answer.error() == Answer.TOO_LARGE) {
            throw new RefusedException(
                    RefusedException.TOO_LARGE,
                    "the children or data of " + ResponseLimits.abbreviate(path) + " exceed the console's limit of "
                            + ResponseLimits.BUFFER_BYTES + " bytes; use zkCli.sh");
        }
        return answer;
    }

    private static byte[] pathAndFlag(String path) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(path);
        // No watch.
        body.writeBoolean(false);
        return body.toByteArray();
    }

    private CompletableFuture<Answer> ask(OpCode operation, byte[] body) {
        return session().ask(operation, body, new AtomicLong(ResponseLimits.BUFFER_BYTES));
    }

    private synchronized ServerSession session() {
        ServerSession current = session;
        if (current == null || current.isOver()) {
            current = ServerSession.open(server, peer, rests, credentials);
            session = current;
        }
        return current;
    }

    private static JuteReader answered(CompletableFuture<Answer> asked, String path) {
        Answer answer = withinLimit(asked, path);
        if (answer.error() == ErrorCode.OK.code()) {
            return answer.body();
        }
        throw RefusedException.of(
                Arrays.stream(ErrorCode.values())
                        .filter(error -> error.code() == answer.error())
                        .findFirst()
                        .orElse(ErrorCode.SYSTEM_ERROR),
                path);
    }

    private static Answer await(CompletableFuture<Answer> asked) {
        try {
            return asked.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException ended) {
            Throwable reason = ended.getCause();
            throw new ServerBusyException(
                    reason == null ? "the session has ended" : String.valueOf(reason.getMessage()));
        } catch (TimeoutException late) {
            throw new ServerBusyException("the server has not answered within " + PATIENCE_SECONDS + " seconds");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new ServerBusyException("the server stops");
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
