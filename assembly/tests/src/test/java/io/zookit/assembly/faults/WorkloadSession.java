package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Member;
import io.zookit.model.ErrorCode;
import io.zookit.simulator.ClientFrame;
import io.zookit.simulator.ClientOperation;
import io.zookit.simulator.ClientOperation.Create;
import io.zookit.simulator.ClientOperation.Delete;
import io.zookit.simulator.ClientOperation.Read;
import io.zookit.simulator.ClientOperation.SetData;
import io.zookit.simulator.ClientOperation.Sync;
import io.zookit.simulator.SessionOrderChecker;
import io.zookit.simulator.history.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * Chooses the requests of one session and checks the responses. Not thread-safe. A session uses three znodes:
 *
 * <ul>
 *   <li>its private znode, for the {@link SessionOrderChecker};
 *   <li>the shared znode of {@link Histories}, which all sessions create, set, delete, and read after a sync;
 *   <li>the beacon, which all writers set and all sessions watch, across connections.
 * </ul>
 */
final class WorkloadSession {
    static final String ROOT = "/workload";

    private static final String BEACON = ROOT + "/beacon";
    private static final int ANY_VERSION = -1;

    /** Constant, so that the numbers of failed requests of two runs are comparable. */
    private static final int BATCH_SIZE = 5;

    /**
     * A request without a response.
     *
     * @param floor the highest acknowledged zxid of any client when the request was sent
     */
    record Pending(int xid, ClientOperation operation, long sentNanos, long floor) {}

    private final int client;
    private final long id;
    private final Histories histories;
    private final Random random;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final SessionOrderChecker order;

    private String privatePath;
    private boolean privateZnodeExists;
    private boolean ownsEphemeral;
    private int privateZnodes;
    private int nextXid = 1;
    private int lostRequests;
    private boolean lastMemberToleratesReuse;
    private int values;
    private int sharedVersion;
    private long lastZxid;

    /** The mzxid of the beacon when the watch was set, or 0 without a watch. */
    private long watchedZxid;

    WorkloadSession(int client, long id, Histories histories, Random random) {
        this.client = client;
        this.id = id;
        this.histories = histories;
        this.random = random;
        this.privatePath = nextPrivatePath();
        this.order = new SessionOrderChecker(client, privatePath);
    }

    private String nextPrivatePath() {
        return ROOT + "/private-" + client + "-" + Long.toHexString(id) + "-" + privateZnodes++;
    }

    static String ephemeralPath(long id) {
        return ROOT + "/ephemeral-" + Long.toHexString(id);
    }

    long id() {
        return id;
    }

    long lastZxid() {
        return lastZxid;
    }

    boolean ownsEphemeral() {
        return ownsEphemeral;
    }

    int pendingCount() {
        return pending.size();
    }

    boolean isNextResponse(ClientFrame.Reply reply) {
        return pending.element().xid() == reply.xid();
    }

    // ---- requests

    /**
     * Returns the frames with which a new connection starts. Between Zookit members, the connection reuses the xids of the requests that were lost,
     * as clients do that count per connection. An Apache ZooKeeper member would confuse the results of the two requests.
     */
    List<ClientFrame> connected(Member member) {
        boolean toleratesReuse = member.kind() == Member.Kind.OURS;
        if (toleratesReuse && lastMemberToleratesReuse) {
            nextXid -= lostRequests;
        }
        lastMemberToleratesReuse = toleratesReuse;
        lostRequests = 0;
        return watchedZxid == 0 ? List.of() : List.of(new ClientFrame.Rewatch(lastZxid, List.of(BEACON), List.of()));
    }

    /** Returns a batch without writes or syncs. */
    List<ClientFrame> reads() {
        return requests(List.of(new Read(BEACON, true)));
    }

    /** Returns a batch for a member in read-only mode, which must reject the write. */
    List<ClientFrame> readOnlyProbe() {
        return requests(List.of(new Read(BEACON, true), new SetData(BEACON, "", ANY_VERSION)));
    }

    List<ClientFrame> close() {
        return requests(List.of(new ClientOperation.CloseSession()));
    }

    /** Returns a random batch with at least one write. */
    List<ClientFrame> mixedBatch(boolean wantsEphemeral) {
        List<ClientOperation> batch = new ArrayList<>();
        if (!privateZnodeExists) {
            batch.add(new Create(ROOT, "", false, false));
            batch.add(new Create(BEACON, "", false, false));
            if (wantsEphemeral && !ownsEphemeral) {
                batch.add(new Create(ephemeralPath(id), "", true, false));
            }
            batch.add(new Create(privatePath, value(), false, false));
            return requests(batch);
        }
        List<ClientOperation> shared = sharedRequests();
        while (batch.size() + shared.size() + 1 < BATCH_SIZE) {
            batch.add(
                    switch (random.nextInt(6)) {
                        case 0 -> new SetData(privatePath, value(), ANY_VERSION);
                        case 1 -> new SetData(BEACON, value(), ANY_VERSION);
                        case 2 -> new Read(BEACON, true);
                        case 3 -> new Sync();
                        default -> new Read(privatePath, random.nextBoolean());
                    });
        }
        batch.add(random.nextInt(batch.size() + 1), new SetData(privatePath, value(), ANY_VERSION));
        batch.addAll(random.nextInt(batch.size() + 1), shared);
        return requests(batch);
    }

    private List<ClientOperation> sharedRequests() {
        String path = histories.sharedPath();
        return switch (random.nextInt(10)) {
            case 0, 1 -> List.of(new Create(path, value(), false, false));
            case 2 -> List.of(new Delete(path, random.nextBoolean() ? ANY_VERSION : sharedVersion));
            case 3, 4 -> List.of(new SetData(path, value(), ANY_VERSION));
            case 5, 6 -> List.of(new SetData(path, value(), sharedVersion));
            default -> List.of(new Sync(), new Read(path, false));
        };
    }

    private String value() {
        return client + "-" + values++;
    }

    private List<ClientFrame> requests(List<ClientOperation> operations) {
        long floor = histories.floor();
        long now = System.nanoTime();
        List<ClientFrame> frames = new ArrayList<>();
        for (ClientOperation operation : operations) {
            pending.add(new Pending(nextXid, operation, now, floor));
            frames.add(new ClientFrame.Request(nextXid++, operation));
        }
        return frames;
    }

    // ---- responses

    /** Checks a watch event. */
    void notified(String path) {
        order.notified(path);
        if (path.equals(BEACON)) {
            assertNotEquals(0, watchedZxid, "Received a watch event without a watch on " + BEACON);
            watchedZxid = 0;
        }
    }

    /** Checks a response, and returns its request. */
    Pending responded(ClientFrame.Reply reply, Member member, boolean readOnly) {
        Pending request = pending.remove();
        ClientOperation operation = request.operation();
        assertEquals(request.xid(), reply.xid(), () -> "The xid of the response to " + operation);
        if (operation instanceof ClientOperation.CloseSession) {
            return request;
        }
        if (readOnly && operation.isWrite()) {
            expect(operation, reply, ErrorCode.NOT_READ_ONLY);
            return request;
        }
        order.responded(operation, reply);
        lastZxid = reply.zxid();
        if (operation.isWrite() && reply.error() == ErrorCode.OK) {
            histories.wrote(client, reply.zxid(), request.floor());
        }
        if (isShared(operation)) {
            recordShared(request, reply, member);
        } else if (operation instanceof Create) {
            expect(operation, reply, ErrorCode.OK, ErrorCode.NODE_EXISTS);
            privateZnodeExists |= operation.path().equals(privatePath);
            ownsEphemeral |= operation.path().equals(ephemeralPath(id));
        } else if (operation.isRead() && operation.path().equals(BEACON)) {
            checkBeacon(operation, reply);
        } else {
            expect(operation, reply, ErrorCode.OK);
        }
        if (operation.path().equals(privatePath) && reply.stat() != null) {
            histories.acknowledged(privatePath, reply.stat().version());
        }
        return request;
    }

    private void checkBeacon(ClientOperation operation, ClientFrame.Reply reply) {
        if (watchedZxid == 0 && reply.error() == ErrorCode.NO_NODE) {
            return;
        }
        expect(operation, reply, ErrorCode.OK);
        long mzxid = reply.stat().mzxid();
        assertTrue(
                watchedZxid == 0 || watchedZxid == mzxid,
                () -> "Read the change 0x%x of %s before the event for the watch since 0x%x"
                        .formatted(mzxid, BEACON, watchedZxid));
        watchedZxid = mzxid;
    }

    private void recordShared(Pending request, ClientFrame.Reply reply, Member member) {
        ClientOperation operation = request.operation();
        var answer = SharedZnodeRequests.answer(operation, reply);
        if (reply.stat() != null) {
            sharedVersion = reply.stat().version();
        }
        if (operation.isRead()) {
            if (!histories.syncIsLinearizableAt(member)) {
                return;
            }
            histories.readLatest(client, reply.zxid(), request.floor());
        }
        histories.add(
                operation.path(),
                new Operation<>(
                        client,
                        request.sentNanos(),
                        System.nanoTime(),
                        SharedZnodeRequests.question(operation),
                        answer));
    }

    private static boolean isShared(ClientOperation operation) {
        return operation.path().startsWith(ROOT + "/shared-");
    }

    private static void expect(ClientOperation operation, ClientFrame.Reply reply, ErrorCode... allowed) {
        assertTrue(List.of(allowed).contains(reply.error()), () -> "Unexpected response " + reply + " to " + operation);
    }

    /**
     * Records the end of a connection.
     *
     * @param ordered whether the ensemble guarantees that pending writes execute before the requests of the next connection, or never
     */
    void disconnected(boolean ordered) {
        List<ClientOperation> lost = pending.stream().map(Pending::operation).toList();
        order.disconnected(lost);
        if (!ordered && lost.stream().anyMatch(ClientOperation::isWrite)) {
            privatePath = nextPrivatePath();
            privateZnodeExists = false;
            order.continueWith(privatePath);
        }
        for (Pending request : pending) {
            ClientOperation operation = request.operation();
            if (isShared(operation) && operation.isWrite()) {
                histories.add(
                        operation.path(),
                        Operation.unanswered(client, request.sentNanos(), SharedZnodeRequests.question(operation)));
            }
        }
        lostRequests += pending.size();
        pending.clear();
    }
}
