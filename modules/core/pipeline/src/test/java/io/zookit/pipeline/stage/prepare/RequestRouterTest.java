package io.zookit.pipeline.stage.prepare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.AccessControl;
import io.zookit.operation.Request;
import io.zookit.operation.UserNames;
import io.zookit.pipeline.NearlyFullStorage;
import io.zookit.pipeline.PipelineFixture;
import io.zookit.pipeline.PipelineFixture.Client;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.RateRules;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.decode.DecodeStageTest;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.spi.consensus.Role;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequestRouterTest {
    private final PipelineFixture fixture = new PipelineFixture();

    private RequestRouter route() {
        PipelineOptions options = DecodeStageTest.options();
        LimitViolations violations = new LimitViolations(fixture.clock);
        DiskSpaceMonitor diskSpace = new DiskSpaceMonitor(
                new NearlyFullStorage(), new LogGrowthCounter(0, 0), FreeSpaceFloor.fixed(0), () -> 0);
        RateLimits rates = new RateLimits(
                RateRules.NONE,
                new UserNames(new AccessControl(Map.of(), true)),
                new RateReport(violations, line -> {}));
        return new RequestRouter(
                fixture.role,
                fixture.sessions,
                new AdmissionControl(options.limits(), diskSpace, true, violations, rates, fixture.replies),
                fixture.authorization,
                fixture.writes,
                fixture.responses);
    }

    /** It was still on its way within the server when its client left, and then the role ended. */
    @ParameterizedTest
    @EnumSource(Role.class)
    void aWriteOfAnEarlierRoleIsLost(Role next) {
        fixture.role.become(Role.LEADING, 1);
        Client client = fixture.open();
        fixture.commit();
        fixture.lose(client);
        fixture.role.become(Role.LOOKING, 0);
        fixture.role.become(next, 2);
        Request write = PipelineFixture.request(OpCode.CLOSE_SESSION, 1, new byte[0]);
        fixture.memory.chargeRequest(client.connection.memory(), write.heapBytes());
        route().route(client.connection, write);
        assertTrue(fixture.proposals.queue().isEmpty());
        assertEquals(1, fixture.proposals.lastZxid());
        assertEquals(0, fixture.memory.clientBytes());
    }
}
