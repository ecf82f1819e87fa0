package io.zookit.pipeline.member.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.operation.Request;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.spi.consensus.Role;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A learner cannot refuse the transactions of its leader, so it bounds their memory by applying them first. */
class LearnerBacklogTest {
    private final MemberFixture fixture = new MemberFixture();

    @Test
    void applyingContinuesPastTheDeadlineUntilTheBacklogFitsIntoMemory() {
        for (int i = 1; i <= 1_000; i++) {
            fixture.logFromLeader(1, i, new Txn.SetData(OpCode.SET_DATA, "/", new byte[10_000], i));
        }
        assertTrue(fixture.proposals.exceedMemory());

        assertTrue(fixture.apply.applyUpTo(fixture.proposals.lastZxid(), fixture.clock.monotonicNanos()));

        assertFalse(fixture.proposals.exceedMemory());
        assertTrue(fixture.state.tree().lastZxid() < fixture.proposals.lastZxid(), "clients get their turn");
    }

    @Test
    void aLearnerForwardsWritesBehindAnyBacklogOfTheLeadersTransactions() {
        fixture.core.roles().begin(Role.LEADING, 1, 0, OptionalLong.empty());
        Client client = fixture.open();
        fixture.commit();
        fixture.role.become(Role.FOLLOWING, 1);
        fixture.sessions.retain(client.connection, true);
        for (int i = 0; i < 500; i++) {
            fixture.logFromLeader(77, i, new Txn.Rejected(-1));
        }
        Request write = Requests.request(OpCode.CREATE, 1, Requests.create("/a", false));
        fixture.memory.chargeRequest(client.connection.memory(), write.heapBytes());
        client.connection.queue().add(write);
        fixture.runQueue.wake(client.connection);
        fixture.core.executor.runInline();
        assertEquals(1, client.connection.forwardedWrites().size());
    }
}
