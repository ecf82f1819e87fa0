package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.gateway.MemberMonitor.Report;
import io.zookit.gateway.MemberTable.Member;
import io.zookit.wire.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberTableTest {
    private static final List<Report> HEALTHY = List.of(serving(1, false), serving(2, false), serving(3, false));

    private final MemberTable table = new MemberTable();

    private static Report serving(int id, boolean plain) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), id);
        return new Report("server " + id, new Endpoint("localhost", id), address, true, plain, "serving");
    }

    @Test
    void aSessionReturnsToItsHomeAfterTwoGoodReports() {
        table.update(HEALTHY);
        Member home = table.choose(0, false, 0).orElseThrow();
        home.failed(false, 0);
        Member other = table.choose(0, false, 0).orElseThrow();
        assertNotEquals(home, other);

        table.update(HEALTHY);
        assertFalse(table.shouldLeave(0, other));
        table.update(HEALTHY);
        assertTrue(table.shouldLeave(0, other));
        assertEquals(home, table.choose(0, false, 10_000).orElseThrow());
    }

    @Test
    void aMemberWithoutGatewaySupportGetsNoSessionAndStopsRebalancing() {
        List<Report> mixed = List.of(serving(1, false), serving(2, false), serving(3, true));
        table.update(mixed);
        table.update(mixed);

        assertFalse(table.choose(2, false, 0).orElseThrow().report().plain());
        assertFalse(table.shouldLeave(0, table.all().get(1)));
    }

    @Test
    void aSessionLeavesARemovedMemberOnlyIfAnotherOneServes() {
        table.update(HEALTHY);
        Member removed = table.all().get(2);

        table.update(HEALTHY.subList(0, 2));
        assertTrue(table.shouldLeave(2, removed));
        table.update(List.of());
        assertFalse(table.shouldLeave(2, removed));
    }
}
