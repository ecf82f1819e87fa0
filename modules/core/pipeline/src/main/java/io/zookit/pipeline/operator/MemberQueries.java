package io.zookit.pipeline.operator;

import io.zookit.json.JsonWriter;
import io.zookit.model.Zxid;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.operation.Caller;
import io.zookit.operation.QueryControl;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.peer.MemberMailbox;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.spi.ServerClock;
import io.zookit.wire.JuteReader;
import io.zookit.wire.MemberQuery;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes each {@link MemberQuery} to its member, and keeps the result until the caller fetches it. A message between two members holds the query's id,
 * whether it is a result, and the query or the result.
 *
 * <p>Used only by the state thread, except for {@link #submit}.
 */
public final class MemberQueries implements QueryControl {
    private static final Logger LOG = LoggerFactory.getLogger(MemberQueries.class);
    private static final int QUERIES_MAX = 32;
    private static final int RESULT_BYTES_MAX = 512 << 10;
    private static final int RESULT_RETENTION_MILLIS = 10_000;

    /** @param sessionId the only session that may fetch the result, or 0 */
    private record Pending(CompletableFuture<byte[]> result, long startMillis, long sessionId) {}

    private final ServerClock clock;
    private final long serverId;
    private final Function<MemberQuery, Map<String, ?>> handler;
    private final @Nullable MemberMailbox mailbox;
    private final StateTaskQueue tasks;
    private final AuditedWrites audit;

    /** The queries that await another member's response, and those whose result a client has to fetch. Both are oldest first. */
    private final SequencedMap<Long, Pending> relayed = new LinkedHashMap<>();

    private final SequencedMap<Long, Pending> unfetched = new LinkedHashMap<>();

    private long nextId;

    /**
     * @param handler executes a query on this server
     * @param mailbox reaches the other members; {@code null} on a standalone server
     */
    public MemberQueries(
            ServerClock clock,
            long serverId,
            Function<MemberQuery, Map<String, ?>> handler,
            @Nullable MemberMailbox mailbox,
            StateTaskQueue tasks,
            AuditedWrites audit) {
        this.clock = clock;
        this.serverId = serverId;
        this.handler = handler;
        this.mailbox = mailbox;
        this.tasks = tasks;
        this.audit = audit;
        // A client that reconnects to another member, or to a restarted one, must not find the result of another query.
        this.nextId = (serverId << 56) ^ (clock.wallMillis() << 12);
        if (mailbox != null) {
            mailbox.onMessage(this::received);
        }
    }

    /** Runs a query on behalf of the server itself. The future completes on the state thread, with JSON in UTF-8. Thread-safe. */
    public CompletableFuture<byte[]> submit(long target, MemberQuery query) {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        // A separate task keeps the consensus from being called while a response is being written.
        tasks.addAndSchedule(() -> dispatch(target, query, result));
        return result;
    }

    @Override
    public OptionalLong start(long target, MemberQuery query, Caller caller) {
        if (unfetched.size() >= QUERIES_MAX) {
            return OptionalLong.empty();
        }
        if (caller instanceof ClientConnection connection) {
            audit(query, connection);
        }
        long id = nextId++;
        unfetched.put(id, new Pending(submit(target, query), clock.monotonicMillis(), caller.sessionId()));
        return OptionalLong.of(id);
    }

    @Override
    public void denied(MemberQuery query, Caller caller) {
        // The status command tries its query for every user.
        if (query.kind() != MemberQuery.Kind.STATUS && caller instanceof ClientConnection connection) {
            audit.queryDenied(caller, connection.peer());
        }
    }

    private void audit(MemberQuery query, ClientConnection caller) {
        if (query.kind() == MemberQuery.Kind.HISTORY && !query.path().isEmpty()) {
            audit.storedDataAccessed(caller, caller.peer(), "readHistory", query.path());
        } else if (query.kind() == MemberQuery.Kind.PURGE || query.kind() == MemberQuery.Kind.RECLAIM) {
            audit.storedDataAccessed(caller, caller.peer(), "purge", null);
        } else if (query.closesSession()) {
            audit.sessionCloseRequested(
                    caller, caller.peer(), query.argument(), query.kind() == MemberQuery.Kind.CLOSE_SESSION_NOW);
            LOG.info(
                    "Close of session {} requested by session {} from {}",
                    Zxid.text(query.argument()),
                    Zxid.text(caller.sessionId()),
                    caller.peer().remoteAddress());
        }
    }

    @Override
    public byte @Nullable [] takeResult(long id, Caller caller) {
        Pending query = unfetched.get(id);
        if (query == null || query.sessionId() != caller.sessionId()) {
            return encode(failure("its result is no longer available"));
        } else if (!query.result().isDone()) {
            return null;
        }
        unfetched.remove(id);
        return query.result().join();
    }

    private void dispatch(long target, MemberQuery query, CompletableFuture<byte[]> result) {
        if (target == serverId || target == MemberQuery.CONNECTED_SERVER) {
            result.complete(execute(query));
            return;
        }
        String obstacle = mailbox == null ? "it is not a member; this server is standalone" : mailbox.obstacle(target);
        if (obstacle != null) {
            result.complete(encode(failure(obstacle)));
            return;
        }
        long id = nextId++;
        relayed.put(id, new Pending(result, clock.monotonicMillis(), 0));
        send(target, id, false, query.encode());
    }

    private void send(long recipient, long id, boolean isResult, byte[] body) {
        Objects.requireNonNull(mailbox)
                .send(
                        recipient,
                        ByteBuffer.allocate(Long.BYTES + 1 + body.length)
                                .putLong(id)
                                .put((byte) (isResult ? 1 : 0))
                                .put(body)
                                .array());
    }

    private void received(long sender, byte[] message) {
        JuteReader reader = JuteReader.of(message);
        long id = reader.readLong();
        if (!reader.readBoolean()) {
            send(sender, id, true, execute(MemberQuery.read(reader)));
            return;
        }
        Pending query = relayed.remove(id);
        if (query != null) {
            query.result().complete(reader.readRaw(reader.remaining()));
        }
    }

    private byte[] execute(MemberQuery query) {
        byte[] result = encode(handler.apply(query));
        return result.length <= RESULT_BYTES_MAX
                ? result
                : encode(failure("its result exceeds " + RESULT_BYTES_MAX + " bytes"));
    }

    /** Returns the result of a query that has failed. The reason is a clause about the server. */
    public static Map<String, ?> failure(String reason) {
        return Map.of("error", reason);
    }

    private static byte[] encode(Map<String, ?> result) {
        return JsonWriter.text(result, JsonWriter.Style.JAVASCRIPT).getBytes(StandardCharsets.UTF_8);
    }

    public void run(long nowMillis) {
        while (deadline(relayed, MemberMailbox.EXPIRY_MILLIS) <= nowMillis) {
            relayed.pollFirstEntry()
                    .getValue()
                    .result()
                    .complete(encode(
                            failure("it did not respond; it may be down or overloaded, or run Apache ZooKeeper")));
        }
        while (deadline(unfetched, RESULT_RETENTION_MILLIS) <= nowMillis) {
            unfetched.pollFirstEntry();
        }
    }

    public long nextDeadlineMillis(long nowMillis) {
        return Math.min(deadline(relayed, MemberMailbox.EXPIRY_MILLIS), deadline(unfetched, RESULT_RETENTION_MILLIS));
    }

    private static long deadline(SequencedMap<Long, Pending> queries, int lifetimeMillis) {
        return queries.isEmpty()
                ? Long.MAX_VALUE
                : queries.firstEntry().getValue().startMillis() + lifetimeMillis;
    }
}
