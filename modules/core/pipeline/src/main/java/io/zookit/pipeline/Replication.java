package io.zookit.pipeline;

import io.zookit.operation.Extensions;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import io.zookit.pipeline.stage.prepare.WriteRoute;
import io.zookit.spi.consensus.Replica;

/**
 * The part of the {@link RequestPipeline} that depends on where transactions are ordered and committed. Used only by the state thread.
 */
sealed interface Replication extends WriteRoute permits StandalonePipeline, MemberPipeline {
    /** Starts a write, for which a proposal credit is available. Its response follows when its transaction has been applied here. */
    void write(ClientConnection connection, WriteRequest<?> request);

    /** Starts a sync. Its response follows when all earlier writes have been applied here. */
    void sync(ClientConnection connection, Request request);

    // ---- the components that differ

    /** Returns the receiver of the calls of the consensus. */
    Replica replica();

    ApplyStage apply();

    SessionRoute sessions();

    /** Returns the operations that plugins add. */
    Extensions extensions();

    DataBudget dataBudget();

    default LargeWriteGate largeWrites() {
        return LargeWriteGate.OPEN;
    }

    // ---- the duties of each cycle, in their order

    /** Returns whether this cycle must apply all committed transactions, however long that takes. */
    default boolean mustApplyAll() {
        return false;
    }

    /** Continues earlier requests, before new ones start. */
    default void continueRequests(long nowMillis) {}

    /** Runs after the requests of a cycle have been received, and before any of them starts. */
    default void requestsReceived() {}

    /** Runs the periodic tasks and timeouts, after new requests have started. */
    void runTimers(long nowMillis);

    /** Returns when one of these duties needs the next cycle, or {@link Long#MAX_VALUE} if none does. */
    long nextDeadlineMillis(long nowMillis);

    default void cycleEnded() {}
}
