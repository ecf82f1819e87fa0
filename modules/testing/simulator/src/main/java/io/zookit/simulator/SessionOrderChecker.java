package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.Zxid;
import io.zookit.simulator.check.Violation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant I28: ZooKeeper's ordering guarantees hold for one client across all its connections. The checker
 * receives only what the client sends and receives.
 *
 * <ul>
 *   <li>The zxid of a response never decreases, and a write is ordered after every state that an earlier response has shown.
 *   <li>The client has a private znode that no other client writes, so each response about it must match a sequential execution of the client's
 *       requests. The version exposes a write that executes twice or late, even if its value is overwritten.
 *   <li>If requests were pending when a connection ended, only a prefix of that sequence executes. That prefix executes
 *       before any request of a later connection does.
 *   <li>A watch on the private znode fires before the response to the write that changes it.
 * </ul>
 *
 * <p>ZooKeeper's protocol guarantees less in some cases. Requests are not ordered across sessions if local sessions or read-only mode are enabled.
 * They are not ordered across connections if an Apache leader revalidates early, or if a mixed ensemble has observer masters. A restarted member in
 * read-only mode may show uncommitted transactions from its log, so its responses are not checked.
 */
public final class SessionOrderChecker {
    private static final String RULE = "I28";
    private static final State ABSENT = new State(null, -1);

    /** The errors with which a request is refused regardless of the znode's state. */
    private static final Set<ErrorCode> REFUSALS = Set.of(ErrorCode.SESSION_EXPIRED, ErrorCode.NOT_READ_ONLY);

    private final int client;
    private String path;

    /** The states that the private znode can be in. There is more than one only after a connection has ended with pending writes. */
    private Set<State> possible = new LinkedHashSet<>(List.of(ABSENT));

    private long seenZxid;
    private boolean watching;

    private record State(@Nullable String value, int version) {}

    /**
     * @param path the client's private znode
     */
    public SessionOrderChecker(int client, String path) {
        this.client = client;
        this.path = path;
    }

    /** Checks the response to the oldest pending request. */
    public void responded(ClientOperation request, ClientFrame.Reply reply) {
        if (reply.zxid() < seenZxid) {
            throw violation("saw zxid " + Zxid.text(seenZxid) + ", then " + Zxid.text(reply.zxid()));
        }
        Stat stat = reply.stat();
        if (request.isWrite() && stat != null && stat.mzxid() <= seenZxid) {
            throw violation("saw zxid " + Zxid.text(seenZxid) + " before its later write " + Zxid.text(stat.mzxid()));
        }
        seenZxid = reply.zxid();
        if (request.path().equals(path) && !REFUSALS.contains(reply.error())) {
            checkState(request, reply);
            checkWatch(request, reply);
        }
    }

    private void checkState(ClientOperation request, ClientFrame.Reply reply) {
        Set<State> next = new LinkedHashSet<>();
        for (State before : possible) {
            State after = execute(request, before);
            if (matches(request, reply, before, after)) {
                next.add(after);
            }
        }
        if (next.isEmpty()) {
            throw violation(
                    "received " + reply + " for " + request + ", but its requests so far allow only " + possible);
        }
        possible = next;
    }

    private static State execute(ClientOperation request, State state) {
        if (request instanceof ClientOperation.Create create && state.equals(ABSENT)) {
            return new State(create.value(), 0);
        }
        if (request instanceof ClientOperation.SetData set && !state.equals(ABSENT)) {
            return new State(set.value(), state.version() + 1);
        }
        return state;
    }

    private static boolean matches(ClientOperation request, ClientFrame.Reply reply, State before, State after) {
        if (request instanceof ClientOperation.Create) {
            return reply.error() == (before.equals(ABSENT) ? ErrorCode.OK : ErrorCode.NODE_EXISTS);
        }
        Stat stat = reply.stat();
        if (stat == null) {
            return before.equals(ABSENT) && reply.error() == ErrorCode.NO_NODE;
        }
        return request instanceof ClientOperation.Read
                ? after.equals(new State(reply.value(), stat.version()))
                : after.version() == stat.version();
    }

    private void checkWatch(ClientOperation request, ClientFrame.Reply reply) {
        if (reply.error() != ErrorCode.OK) {
            return;
        }
        if (request.isWrite() && watching) {
            throw violation("received the response to " + request + " before the watch event");
        }
        watching |= request instanceof ClientOperation.Read read && read.watch();
    }

    /** Continues with a private znode that does not exist yet. The order of zxids is still checked across the change. */
    public void continueWith(String newPath) {
        path = newPath;
        possible = new LinkedHashSet<>(List.of(ABSENT));
        watching = false;
    }

    /** Records a watch event. */
    public void notified(String eventPath) {
        watching &= !eventPath.equals(path);
    }

    /** Records the end of a connection with its pending requests, oldest first. */
    public void disconnected(List<ClientOperation> pending) {
        watching = false;
        for (State start : List.copyOf(possible)) {
            State state = start;
            for (ClientOperation request : pending) {
                if (request.path().equals(path)) {
                    state = execute(request, state);
                    possible.add(state);
                }
            }
        }
    }

    private Violation violation(String what) {
        return new Violation(RULE, "client " + client + " " + what);
    }
}
