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
        return new Report("server " + id, new Endpoint("localhost", id), address, true, plain, false, "serving");
    }

    @Test
    void aSessionReturnsToItsHomeAfterTwoGoodReports() {
        table.update(HEALTHY);
        Member home = table.choose(0, false, any -> true, 0).orElseThrow();
        home.failed(false, 0);
        Member other = table.choose(0, false, any -> true, 0).orElseThrow();
        assertNotEquals(home, other);

        table.update(HEALTHY);
        assertFalse(table.shouldLeave(0, other, 0));
        table.update(HEALTHY);
        assertTrue(table.shouldLeave(0, other, 0));
        assertEquals(home, table.choose(0, false, any -> true, 10_000).orElseThrow());
    }

    @Test
    void aMemberThatIsCutOffIsAvoidedAlthoughItReportsThatItServes() {
        table.update(HEALTHY);
        Member home = table.choose(0, false, any -> true, 0).orElseThrow();
        home.failed(true, 0);
        home.suspect(0);
        table.update(HEALTHY);
        table.update(HEALTHY);

        Member other = table.choose(0, false, any -> true, 10_000).orElseThrow();
        assertNotEquals(home, other);
        assertFalse(table.shouldLeave(0, other, 10_000));
        assertTrue(table.shouldLeave(0, other, 60_000));
    }

    @Test
    void aSessionReturnsToItsHomeOnlyWhenThatHasDiskSpace() {
        Report home = serving(1, false);
        Report full = new Report(home.name(), home.endpoint(), home.address(), true, false, true, "serving");
        table.update(HEALTHY);
        table.update(List.of(full, serving(2, false), serving(3, false)));
        assertFalse(table.shouldLeave(0, table.all().get(1), 0));

        table.update(HEALTHY);
        assertTrue(table.shouldLeave(0, table.all().get(1), 0));
    }

    @Test
    void anExcludedMemberIsNeverChosen() {
        table.update(HEALTHY);
        Member last = table.all().get(2);
        last.failed(true, 0);

        assertEquals(last, table.choose(0, false, table.all().get(2)::equals, 0).orElseThrow());
        assertTrue(table.choose(0, false, any -> false, 0).isEmpty());
    }

    @Test
    void aMemberWithoutGatewaySupportGetsNoSessionAndStopsRebalancing() {
        List<Report> mixed = List.of(serving(1, false), serving(2, false), serving(3, true));
        table.update(mixed);
        table.update(mixed);

        assertFalse(
                table.choose(2, false, any -> true, 0).orElseThrow().report().plain());
        assertFalse(table.shouldLeave(0, table.all().get(1), 0));
    }

    @Test
    void aSessionLeavesARemovedMemberOnlyIfAnotherOneServes() {
        table.update(HEALTHY);
        Member removed = table.all().get(2);

        table.update(HEALTHY.subList(0, 2));
        assertTrue(table.shouldLeave(2, removed, 0));
        table.update(List.of());
        assertFalse(table.shouldLeave(2, removed, 0));
    }
}
