package io.zookit.assembly.gateway;

import io.zookit.assembly.clients.ApacheClientIT;
import io.zookit.assembly.clients.CuratorIT;
import io.zookit.assembly.clients.WatchIT;
import io.zookit.assembly.faults.FaultSuite;
import io.zookit.assembly.fixture.GatewayProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Repeats the tests of Apache's client and Curator, and one schedule of the fault suite, through a gateway. */
class ViaGatewayIT {
    private static boolean requestedBefore;

    @BeforeAll
    static void useGateways() {
        requestedBefore = GatewayProcess.isRequested();
        System.setProperty(GatewayProcess.PROPERTY, "true");
    }

    @AfterAll
    static void restoreTheRoute() {
        System.setProperty(GatewayProcess.PROPERTY, Boolean.toString(requestedBefore));
    }

    @Test
    @Timeout(900)
    void aFaultScheduleViolatesNoGuarantee() throws Exception {
        FaultSuite.runSeed(10);
    }

    @Nested
    class ApacheClient extends ApacheClientIT {}

    @Nested
    class Curator extends CuratorIT {}

    @Nested
    class Watches extends WatchIT {}
}
