package io.zookit.pipeline;

import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;

/**
 * Adapts the pipeline to the consensus of a standalone server. The transactions proposed during a cycle are staged and
 * then published to the log ring together at the end of the cycle.
 */
final class StandaloneReplica implements Replica {
    private final StateStages stages;

    StandaloneReplica(StateStages stages) {
        this.stages = stages;
    }

    @Override
    public void roleChanged(Role role, long epoch) {
        stages.tasks.addAndSchedule(() -> begin(role, epoch));
    }

    /** Starts the permanent role of a standalone server. */
    private void begin(Role role, long epoch) {
        stages.server.role().become(role, epoch);
        long nowMillis = stages.server.clock().monotonicMillis();
        stages.sessions.lifecycle().lead(nowMillis);
        stages.propose.reaper().begin(nowMillis);
    }

    @Override
    public void log(long zxid, byte[] record) {
        stages.log.queue().add(zxid, record);
    }

    @Override
    public void log(long zxid, byte[] bytes, int offset, int length) {
        stages.log.queue().add(zxid, bytes, offset, length);
    }

    @Override
    public void committed(long zxid) {
        stages.commit.committed(zxid);
    }
}
