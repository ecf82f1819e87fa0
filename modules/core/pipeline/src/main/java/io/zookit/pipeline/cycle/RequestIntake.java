package io.zookit.pipeline.cycle;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RequestQueue;
import io.zookit.pipeline.connection.RequestQueue.Authentication;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.schedule.RequestEvent;
import io.zookit.pipeline.schedule.RequestRing;
import io.zookit.pipeline.schedule.RequestScheduler;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.stage.decode.CommandHandler;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.decode.PendingCommand;
import io.zookit.pipeline.state.ServerContext;

/**
 * Moves all events from the request ring to the queues of their connections, and runs the {@link RequestScheduler}.
 * The ring is emptied in every cycle, so a request that has to wait delays no other connection.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RequestIntake {

    private final ServerContext server;
    private final RequestRing ring;
    private final DecodeStage decode;
    private final RunQueue runQueue;
    private final RequestScheduler scheduler;
    private final CommandHandler commands;
    private final SessionTracker sessions;
    private final ClosedConnections closed;

    public RequestIntake(
            ServerContext server,
            RequestRing ring,
            DecodeStage decode,
            RunQueue runQueue,
            RequestScheduler scheduler,
            CommandHandler commands,
            SessionTracker sessions,
            ClosedConnections closed) {
        this.server = server;
        this.ring = ring;
        this.decode = decode;
        this.runQueue = runQueue;
        this.scheduler = scheduler;
        this.commands = commands;
        this.sessions = sessions;
        this.closed = closed;
    }

    /** Processes the commands, requests and closed connections that have arrived. */
    void poll() {
        takeCommands();
        ring.drain(this::enqueue);
        scheduler.run(closed::removeIfClosing);
        closed.poll();
        sessions.touchActive();
    }

    /** Returns whether requests can start, so that another cycle must follow. */
    boolean hasWork() {
        return scheduler.hasWork();
    }

    /** Processes four-letter commands. They create no transactions, so they need neither credits nor a leader. */
    private void takeCommands() {
        PendingCommand next;
        while ((next = decode.pendingCommands().poll()) != null) {
            countReceived(next.connection());
            commands.submit(next.connection(), next.command());
        }
    }

    private void enqueue(RequestEvent event) {
        ClientConnection connection = event.connection();
        // A login is counted with its result.
        if (event.kind() != RequestEvent.Kind.LOGIN) {
            countReceived(connection);
        }
        sessions.markActive(connection);
        RequestQueue queue = connection.queue();
        switch (event.kind()) {
            case REQUEST -> connection.enqueue(event.request());
            case CONNECT -> queue.add(event.connectRequest());
            case LOGIN -> connection.enqueueLogin(event.login());
            case AUTHENTICATED ->
                queue.add(new Authentication(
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
}
