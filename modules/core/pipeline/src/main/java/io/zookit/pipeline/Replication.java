package io.zookit.pipeline;

import io.zookit.operation.Extensions;
import io.zookit.pipeline.cycle.ConsensusIntake;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import io.zookit.pipeline.stage.prepare.WriteRoute;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.spi.consensus.Replica;
import java.util.List;

/** The components that depend on where transactions are ordered and committed. {@link Standalone} does both on this server alone. */
public interface Replication {
    /** Returns the receiver of the consensus's events. */
    Replica replica();

    /** Returns the first step of a cycle, which applies those events. */
    ConsensusIntake intake();

    WriteRoute writes();

    SessionRoute sessions();

    /** Returns the operations that plugins add. */
    Extensions extensions();

    DataBudget dataBudget();

    default LargeWriteGate largeWrites() {
        return LargeWriteGate.OPEN;
    }

    /** Returns the tasks that continue earlier requests. They run in each cycle before new requests are taken. */
    default List<TimedTask> backlog() {
        return List.of();
    }

    /** Returns the tasks that run in each cycle after new requests have been taken. */
    List<TimedTask> timers();

    /** Called on the state thread at the end of each cycle. */
    default void cycleEnded() {}
}
