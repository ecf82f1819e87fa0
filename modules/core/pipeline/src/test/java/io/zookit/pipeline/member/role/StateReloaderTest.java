package io.zookit.pipeline.member.role;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import org.junit.jupiter.api.Test;

class StateReloaderTest {
    private final MemberFixture fixture = new MemberFixture();
    private final EnsembleReplica replica = fixture.member.replica();

    @Test
    void aTruncationThatKeepsTheStateCausesASnapshot() {
        try (Snapshots snapshots = fixture.core.snapshots) {
            snapshots.resume();
            for (long zxid = 1; zxid <= 2; zxid++) {
                replica.log(zxid, Requests.record(new TxnHeader(zxid, 1, zxid, 1), new Txn.CreateSession(500)));
            }
            assertFalse(startsSnapshot(snapshots));

            replica.handle(new ReplicaEvent.Truncated(1));
            assertTrue(startsSnapshot(snapshots));
        }
    }

    private boolean startsSnapshot(Snapshots snapshots) {
        fixture.core.tasks.drain();
        snapshots.endCycle(fixture.clock.monotonicMillis());
        if (snapshots.isIdle()) {
            // No log thread rolls the log, so a snapshot starts when its wait for that has timed out.
            fixture.clock.forward(60_000);
            snapshots.endCycle(fixture.clock.monotonicMillis());
        }
        return !snapshots.isIdle();
    }
}
