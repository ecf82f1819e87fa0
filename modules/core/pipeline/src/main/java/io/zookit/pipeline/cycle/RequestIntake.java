package io.zookit.pipeline.cycle;

import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.pipeline.arrival.AcceptStage;
import io.zookit.pipeline.arrival.DecodeStage;
import io.zookit.pipeline.arrival.PendingCommand;
import io.zookit.pipeline.arrival.RequestEvent;
import io.zookit.pipeline.arrival.RequestRing;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.connection.RequestQueue;
import io.zookit.pipeline.connection.RequestQueue.Authentication;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.limits.MemoryAccount;
import io.zookit.pipeline.prepare.StartConditions;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.state.OutstandingProposals;
import io.zookit.pipeline.state.ServerContext;
import java.util.HashSet;
import java.util.Set;

/**
 * Moves all events from the request ring to the queues of their connections, and runs the {@link RequestScheduler}.
 * The ring is emptied in every cycle, so a request that has to wait delays no other connection. This class also
 * cleans up after closed connections.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RequestIntake {

    private final ServerContext server;
    private final RequestRing ring;
    private final AcceptStage accept;
    private final DecodeStage decode;
    private final RunQueue runQueue;
    private final RequestScheduler scheduler;
    private final StartConditions conditions;
    private final FourLetterCommandRunner commandRunner;
    private final SessionLifecycle sessions;
    private final OutboundBufferTracker unread;
    private final MemoryAccount memory;
    private final OutstandingProposals proposals;

    /** The closed connections that still have requests to start. */
    private final Set<ClientConnection> closing = new HashSet<>();

    public RequestIntake(
            ServerContext server,
            RequestRing ring,
            AcceptStage accept,
            DecodeStage decode,
            RunQueue runQueue,
            RequestScheduler scheduler,
            StartConditions conditions,
            FourLetterCommandRunner commandRunner,
            SessionLifecycle sessions,
            OutboundBufferTracker unread,
            MemoryAccount memory,
            OutstandingProposals proposals) {
        this.server = server;
        this.ring = ring;
        this.accept = accept;
        this.decode = decode;
        this.runQueue = runQueue;
        this.scheduler = scheduler;
        this.conditions = conditions;
        this.commandRunner = commandRunner;
        this.sessions = sessions;
        this.unread = unread;
        this.memory = memory;
        this.proposals = proposals;
    }

    /** Stops or resumes starting writes, including forwarded ones. */
    void pauseWrites(boolean pause) {
        proposals.pause(pause);
    }

    /** Processes the commands, requests and closed connections that have arrived. */
    void poll() {
        takeCommands();
        ring.drain(this::enqueue);
        scheduler.run(this::removeIfClosing);
        takeClosedConnections();
        sessions.touchActive();
    }

    /** Returns whether requests can start, so that another cycle must follow. */
    boolean hasWork() {
        return scheduler.hasWork();
    }

    /** Resumes reading from the paused connections that can continue. */
    void resumePausedConnections() {
        decode.paused().resume();
    }

    /** Processes four-letter commands. They create no transactions, so they need neither credits nor a leader. */
    private void takeCommands() {
        PendingCommand next;
        while ((next = decode.pendingCommands().poll()) != null) {
            countReceived(next.connection());
            commandRunner.submit(next.connection(), next.command());
        }
    }

    private void enqueue(RequestEvent event) {
        ClientConnection connection = event.connection();
        countReceived(connection);
        sessions.markActive(connection);
        RequestQueue queue = connection.queue();
        switch (event.kind()) {
            case REQUEST -> connection.enqueue(event.request());
            case CONNECT -> queue.connect(event.connectRequest());
            case AUTHENTICATED ->
                queue.authentication(new Authentication(
                        event.xid(),
                        event.saslRequest(),
                        event.verdict(),
                        connection.input().readNanos()));
        }
        runQueue.wake(connection);
    }

    private void countReceived(ClientConnection connection) {
        server.statistics().countReceived();
        connection.statistics().countReceived();
    }

    private void takeClosedConnections() {
        ClientConnection closed;
        while ((closed = accept.closedConnections().poll()) != null) {
            unread.closed(closed);
            server.state().watches().removeAll(closed);
            server.statistics().countClosed(closed.input().receivedBytes(), closed.session() != null);
            if (closed.queue().isEmpty()) {
                remove(closed);
            } else {
                closing.add(closed);
                runQueue.wake(closed);
            }
        }
    }

    private void removeIfClosing(ClientConnection connection) {
        if (closing.remove(connection)) {
            remove(connection);
        }
    }

    private void remove(ClientConnection closed) {
        conditions.remove(closed);
        memory.chargeIdentities(closed.memory(), 0);
        sessions.disconnected(closed);
    }
}
