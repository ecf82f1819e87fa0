package io.zookit.differential;

import io.zookit.differential.Step.Connecting;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs steps against both servers in sequence, and compares what their clients receive. A client reads its responses
 * immediately, and its watch events at its next step. Both servers send an event before the response that shows the
 * change, so the comparison does not depend on timing.
 *
 * <p>Both servers start with the same zxid and use the same number of zxids, so zxids are compared directly. If a
 * {@link Deviation} lets one server use more, failing writes advance the other by the same number.
 */
final class DifferentialRun implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 150_000;
    private static final int PINGS_MAX = 200;
    private static final Set<Integer> CLOSING_ERRORS = Set.of(
            ErrorCode.UNIMPLEMENTED.code(),
            ErrorCode.AUTH_FAILED.code(),
            ErrorCode.SESSION_EXPIRED.code(),
            ErrorCode.SESSION_MOVED.code());
    private static final Comparator<ClientObservation> ANY_ORDER = Comparator.comparing(ClientObservation::toString);

    private final ClientState ours;
    private final ClientState theirs;
    private final int control;
    private final Set<Long> unorderedZxids = new HashSet<>();
    private final Map<Deviation, Integer> deviations = new EnumMap<>(Deviation.class);
    private long newestZxid;
    private long nextSessionNumber = 1;

    /** @param clientCount the number of client slots for steps; this class uses one more itself */
    DifferentialRun(ServerPair servers, int clientCount) throws Difference {
        ours = new ClientState(servers.ours(), clientCount + 1);
        theirs = new ClientState(servers.theirs(), clientCount + 1);
        control = clientCount;
        byte[] superuser = ServerPair.SUPER_CREDENTIALS.getBytes(StandardCharsets.UTF_8);
        play(new Step.Request(
                control, OpCode.AUTH.code(), RequestBody.auth("digest", superuser), "auth as the superuser"));
    }

    /** The slot that has every permission. */
    int control() {
        return control;
    }

    /** Returns how often each deviation occurred. */
    Map<Deviation, Integer> deviations() {
        return deviations;
    }

    /** Runs one step. */
    void play(Step step) throws Difference {
        if (step instanceof Step.Request request) {
            exchange(step, List.of(request));
        } else if (step instanceof Step.Burst burst) {
            exchange(step, burst.requests());
        } else if (step instanceof Step.Garbage garbage) {
            garbage(garbage);
        } else if (step instanceof Step.Drop drop) {
            dropBoth(drop.slot());
        } else if (step instanceof Step.Connect connect) {
            connect(connect);
        }
    }

    /** Sends requests and returns the responses, which are equal on both sides. */
    List<ClientObservation> exchange(Step step, List<Step.Request> requests) throws Difference {
        int slot = step.slot();
        ensureConnected(step);
        for (Step.Request request : requests) {
            ours.conversation(slot).send(request, newestZxid);
            theirs.conversation(slot).send(request, newestZxid);
        }
        List<ClientObservation> our = ours.conversation(slot).answers();
        List<ClientObservation> their = theirs.conversation(slot).answers();
        boolean closesSession = requests.get(requests.size() - 1).operation() == OpCode.CLOSE_SESSION.code();
        if (closesSession || mayClose(our) || mayClose(their)) {
            our.addAll(afterPing(ours, slot));
            their.addAll(afterPing(theirs, slot));
            awaitEnd(slot, our, their);
        }
        if (closesSession && !ours.isConnected(slot)) {
            our.stream().filter(ClientObservation::isReply).forEach(reply -> unorderedZxids.add(reply.zxid()));
            ours.forgetSession(slot);
            theirs.forgetSession(slot);
        }
        compare(step, our, their);
        return our;
    }

    /** After one side has closed the connection, pings the other until it closes too. */
    private void awaitEnd(int slot, List<ClientObservation> our, List<ClientObservation> their) {
        for (int i = 0; i < PINGS_MAX && ours.isConnected(slot) != theirs.isConnected(slot); i++) {
            ClientState open = ours.isConnected(slot) ? ours : theirs;
            List<ClientObservation> seen = open == ours ? our : their;
            seen.remove(seen.size() - 1);
            seen.addAll(afterPing(open, slot));
        }
    }

    private static boolean mayClose(List<ClientObservation> seen) {
        return seen.stream().anyMatch(one -> one.isReply() && CLOSING_ERRORS.contains(one.error()));
    }

    private static List<ClientObservation> afterPing(ClientState side, int slot) {
        if (!side.isConnected(slot)) {
            return List.of();
        }
        side.conversation(slot).sendPing();
        return side.conversation(slot).answers();
    }

    private void garbage(Step.Garbage garbage) throws Difference {
        int slot = garbage.slot();
        ensureConnected(garbage);
        drain(garbage);
        ours.conversation(slot).sendGarbage(garbage.bytes());
        theirs.conversation(slot).sendGarbage(garbage.bytes());
        compare(garbage, afterPing(ours, slot), afterPing(theirs, slot));
    }

    /** Reads everything that was sent to a client so far. */
    private void drain(Step step) throws Difference {
        compare(step, afterPing(ours, step.slot()), afterPing(theirs, step.slot()));
    }

    /** Reads everything that was sent to any client so far. */
    void drainAll() throws Difference {
        for (int slot = 0; slot <= control; slot++) {
            if (ours.isConnected(slot)) {
                drain(new Step.Request(slot, OpCode.PING.code(), new byte[0], "reads what it was sent"));
            }
        }
    }

    private void ensureConnected(Step step) throws Difference {
        int slot = step.slot();
        if (!ours.isConnected(slot)) {
            Connecting how = ours.hasSession(slot) ? Connecting.RESUMES : null;
            compare(step, connected(slot, how, TIMEOUT_MILLIS));
        }
    }

    /** The results of the same step on each side. */
    private record Both(List<ClientObservation> our, List<ClientObservation> their) {}

    private Both connected(int slot, @Nullable Connecting how, int timeoutMillis) {
        RecordedConnection our = ours.connect(slot, how, timeoutMillis, newestZxid);
        RecordedConnection their = theirs.connect(slot, how, timeoutMillis, newestZxid);
        long number = nextSessionNumber++;
        return new Both(connected(ours, our, slot, number), connected(theirs, their, slot, number));
    }

    /** Reads the connect response and, after a refusal, the close of the connection. */
    private static List<ClientObservation> connected(
            ClientState side, RecordedConnection conversation, int slot, long number) {
        List<ClientObservation> seen = new ArrayList<>();
        seen.add(side.connected(conversation, slot, number));
        if (!side.isConnected(slot) || side.conversation(slot) != conversation) {
            if (conversation.isOpen()) {
                seen.add(side.connected(conversation, slot, number));
            }
            conversation.close();
        }
        return seen;
    }

    private void connect(Step.Connect step) throws Difference {
        int slot = step.slot();
        ensureConnected(step);
        drain(step);
        switch (step.how()) {
            case TAKES_OVER -> takeOver(step);
            case INTRUDES, UNKNOWN_SESSION -> {
                compare(step, connected(slot, step.how(), step.timeoutMillis()));
                drain(step);
            }
            default -> {
                dropBoth(slot);
                compare(step, connected(slot, step.how(), step.timeoutMillis()));
            }
        }
    }

    private void takeOver(Step.Connect step) throws Difference {
        RecordedConnection our = ours.conversation(step.slot());
        RecordedConnection their = theirs.conversation(step.slot());
        compare(step, connected(step.slot(), step.how(), step.timeoutMillis()));
        our.sendPing();
        their.sendPing();
        List<ClientObservation> ourEnd = our.answers();
        List<ClientObservation> theirEnd = their.answers();
        // Apache ZooKeeper may respond to pings until its close of the old connection takes effect.
        for (int i = 0; i < PINGS_MAX && their.isOpen(); i++) {
            their.sendPing();
            theirEnd = their.answers();
        }
        our.close();
        their.close();
        compare(step, ourEnd, theirEnd);
    }

    private void compare(Step step, Both both) throws Difference {
        compare(step, both.our(), both.their());
    }

    private void compare(Step step, List<ClientObservation> our, List<ClientObservation> their) throws Difference {
        our.forEach(seen -> newestZxid = Math.max(newestZxid, seen.zxid()));
        List<ClientObservation> ourOrdered = ordered(our);
        List<ClientObservation> theirOrdered = ordered(their);
        if (!ourOrdered.equals(theirOrdered)) {
            Optional<Deviation> deviation = Deviation.of(step, ourOrdered, theirOrdered);
            if (deviation.isEmpty()) {
                throw Difference.between(step.toString(), ourOrdered, theirOrdered);
            }
            deviations.merge(deviation.get(), 1, Integer::sum);
            equalise(step.slot());
        }
        if (!ours.isConnected(step.slot()) || Deviation.mayHide(step, our)) {
            dropBoth(step.slot());
        }
    }

    /** Sorts the events whose order within a transaction is unspecified: the deletions of a session's ephemerals. */
    private List<ClientObservation> ordered(List<ClientObservation> seen) {
        List<ClientObservation> ordered = new ArrayList<>(seen);
        int start = 0;
        while (start < ordered.size()) {
            int end = start + 1;
            ClientObservation first = ordered.get(start);
            if (first.kind() == ClientObservation.Kind.EVENT && unorderedZxids.contains(first.zxid())) {
                while (end < ordered.size()
                        && ordered.get(end).kind() == ClientObservation.Kind.EVENT
                        && ordered.get(end).zxid() == first.zxid()) {
                    end++;
                }
                ordered.subList(start, end).sort(ANY_ORDER);
            }
            start = end;
        }
        return ordered;
    }

    /** After a deviation, drops the client's connections and advances both sides to the same zxid. */
    private void equalise(int slot) {
        dropBoth(slot);
        long our = lastZxid(ours);
        long their = lastZxid(theirs);
        useUp(ours, their - our);
        useUp(theirs, our - their);
        newestZxid = Math.max(our, their);
    }

    private long lastZxid(ClientState side) {
        List<ClientObservation> seen = afterPing(side, control);
        return seen.isEmpty() ? 0 : seen.get(seen.size() - 1).zxid();
    }

    private void useUp(ClientState side, long count) {
        byte[] body =
                RequestBody.pathAndNumber(new RequestBody.Text(ZnodePath.ROOT.getBytes(StandardCharsets.UTF_8)), -1);
        // Use a fixed xid, so that this client's other requests have the same xids on both sides.
        Step.Request useUp = new Step.Request(control, OpCode.DELETE.code(), body, "uses up a zxid").withXid(1);
        for (long i = 0; i < count; i++) {
            side.conversation(control).send(useUp, 0);
        }
        side.conversation(control).answers();
    }

    private void dropBoth(int slot) {
        ours.drop(slot);
        theirs.drop(slot);
    }

    @Override
    public void close() {
        ours.close();
        theirs.close();
    }
}
