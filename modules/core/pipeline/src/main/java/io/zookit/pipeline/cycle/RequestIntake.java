package io.zookit.pipeline.cycle;

import io.zookit.pipeline.arrival.AcceptStage;
import io.zookit.pipeline.arrival.DecodeStage;
import io.zookit.pipeline.arrival.IngressWatermark;
import io.zookit.pipeline.arrival.PendingCommand;
import io.zookit.pipeline.arrival.RequestRing;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.limits.BytesInFlight;
import io.zookit.pipeline.prepare.PrepareStage;
import io.zookit.pipeline.prepare.RequestRouter;
import io.zookit.pipeline.reply.DeferredRequests;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.state.OutstandingProposals;
import io.zookit.pipeline.state.ServerContext;
import java.util.function.BooleanSupplier;

/**
 * Consumes the request ring on the state thread. It passes new requests to the PREPARE stage until the limit on
 * outstanding proposals is reached. Each free slot under that limit is called a <em>credit</em>. This class also cleans up after closed connections and resumes the connections that were
 * paused for backpressure.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RequestIntake {
    private final ServerContext server;
    private final RequestRing ring;
    private final IngressWatermark watermark;
    private final AcceptStage accept;
    private final DecodeStage decode;
    private final BytesInFlight inFlight;
    private final PrepareStage prepare;
    private final RequestRouter router;
    private final DeferredRequests deferredRequests;
    private final SessionLifecycle sessions;
    private final OutstandingProposals proposals;
    private final BooleanSupplier waitingForLeader;

    /**
     * Creates the intake.
     *
     * @param waitingForLeader whether requests must stay queued until an election ends
     */
    public RequestIntake(
            ServerContext server,
            RequestRing ring,
            IngressWatermark watermark,
            AcceptStage accept,
            DecodeStage decode,
            BytesInFlight inFlight,
            PrepareStage prepare,
            RequestRouter router,
            DeferredRequests deferredRequests,
            SessionLifecycle sessions,
            OutstandingProposals proposals,
            BooleanSupplier waitingForLeader) {
        this.server = server;
        this.ring = ring;
        this.watermark = watermark;
        this.accept = accept;
        this.decode = decode;
        this.inFlight = inFlight;
        this.prepare = prepare;
        this.router = router;
        this.deferredRequests = deferredRequests;
        this.sessions = sessions;
        this.proposals = proposals;
        this.waitingForLeader = waitingForLeader;
    }

    void beginCycle(long nowMillis) {
        watermark.beginCycle(nowMillis);
    }

    /** Stops or resumes taking requests, including deferred and forwarded ones. */
    void pause(boolean pause) {
        proposals.pause(pause);
    }

    /** Processes the commands, requests and closed connections that have arrived. */
    void poll() {
        takeCommands();
        takeRequests();
        watermark.advance();
        removeClosedConnections();
        sessions.touchActive();
    }

    /** Processes four-letter commands. They create no transactions, so they need neither credits nor a leader. */
    private void takeCommands() {
        PendingCommand next;
        while ((next = decode.pendingCommands().poll()) != null) {
            prepare.dispatch(next);
        }
    }

    private void takeRequests() {
        if (acceptsRequests()) {
            ring.poll(event -> {
                prepare.dispatch(event);
                return acceptsRequests();
            });
        }
    }

    /**
     * Returns whether to consume more requests. When the credits run out or a leader is being elected, requests stay in
     * the ring. This applies backpressure to clients without blocking the state thread.
     */
    private boolean acceptsRequests() {
        return proposals.hasCredit() && !waitingForLeader.getAsBoolean();
    }

    private void removeClosedConnections() {
        ClientConnection closed;
        while ((closed = accept.closedConnections().peek()) != null && deferredRequests.finish(closed, router::route)) {
            accept.closedConnections().remove();
            server.state().watches().removeAll(closed);
            server.statistics().countClosed(closed.receivedBytes(), closed.session() != null);
            sessions.disconnected(closed);
        }
    }

    /**
     * Resumes paused connections in FIFO order. This happens even under constant write load, because a paused
     * connection may have a ping waiting to be read.
     */
    void resumePausedConnections() {
        ClientConnection paused;
        long freeSlots = ring.freeSlots();
        while ((acceptsRequests() || freeSlots-- > 0)
                && (paused = decode.pausedForRing().poll()) != null) {
            resume(paused);
        }
        while (inFlight.hasRoom() && (paused = decode.pausedForMemory().poll()) != null) {
            resume(paused);
        }
    }

    private static void resume(ClientConnection paused) {
        paused.paused(false);
        paused.transport().resumeReading();
    }
}
