package io.zookit.member.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.member.MemberFixture;
import io.zookit.member.MemberFixture.Client;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.operation.Request;
import io.zookit.pipeline.PipelineCore;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.RateRules;
import io.zookit.pipeline.schedule.RequestScheduler;
import io.zookit.pipeline.stage.prepare.AdmissionControl;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.prepare.RequestRouter;
import io.zookit.pipeline.stage.prepare.StartConditions;
import io.zookit.pipeline.stage.prepare.WriteAuthorization;
import io.zookit.pipeline.stage.prepare.WriteRoute;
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
        fixture.member.roles.begin(Role.LEADING, 1, 0, OptionalLong.empty());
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
        scheduler().run(emptied -> {});
        assertEquals(1, client.connection.forwardedWrites().size());
    }

    private RequestScheduler scheduler() {
        PipelineCore core = fixture.core;
        WriteRoute writes = fixture.member.writes();
        StartConditions conditions = new StartConditions(
                core.runQueue,
                core.proposals,
                fixture.tracker,
                core.reads,
                core.replies.unread(),
                core.memory,
                fixture.clock,
                core.violations,
                writes);
        RateLimits rates = new RateLimits(RateRules.NONE, core.access.users(), new RateReport(core.violations));
        AdmissionControl admission =
                new AdmissionControl(Limits.none(), core.diskSpace, true, core.violations, rates, core.replies);
        WriteAuthorization authorization = new WriteAuthorization(core.access.control(), core.violations, core.audit);
        RequestRouter router =
                new RequestRouter(fixture.role, core.cycleClock, admission, authorization, writes, core.responses);
        return new RequestScheduler(
                core.runQueue,
                new PrepareStage(conditions, fixture.connects, router, core.responses, core.replies),
                fixture.clock);
    }
}
