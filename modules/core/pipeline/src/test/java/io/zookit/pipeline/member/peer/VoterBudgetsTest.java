package io.zookit.pipeline.member.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.operation.DataLimit;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.Role;
import io.zookit.tree.HeapLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The data limits that server 1 of three enforces. */
class VoterBudgetsTest {
    private static final String MEMBERS = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nversion=0";
    private static final long LARGE = 900_000;
    private static final long SMALL = 50_000;

    private final MemberFixture fixture = new MemberFixture();
    private final MemberAttributes attributes = new MemberAttributes(published -> {});
    private final DataLimit limit = new DataLimit((exceeded, message) -> {});
    private final VoterBudgets budgets =
            new VoterBudgets(fixture.server, 1, attributes, limit, () -> MEMBERS, stored());

    @BeforeEach
    void follow() {
        budgets.own(heap(LARGE));
        fixture.role.become(Role.FOLLOWING, 1);
    }

    private StoredVoterLimits stored() {
        return new StoredVoterLimits(fixture.core.parts.storage().values(), Runnable::run);
    }

    private static HeapSettings heap(long dataBytes) {
        return new HeapSettings(MemoryBudget.of(1 << 30), true, 0, dataBytes, false, true);
    }

    private Map<String, String> attributesOf(long dataBytes) {
        List<Map<String, String>> sent = new ArrayList<>();
        MemberAttributes other = new MemberAttributes(sent::add);
        new VoterBudgets(fixture.server, 2, other, new DataLimit((exceeded, message) -> {}), () -> null, stored())
                .own(heap(dataBytes));
        other.reported(List.of());
        return sent.isEmpty() ? Map.of() : sent.get(0);
    }

    private void report(boolean secondIsConnected, long thirdLimit) {
        attributes.reported(List.of(
                new MemberReport(1, true, true, attributesOf(LARGE)),
                new MemberReport(2, true, secondIsConnected, attributesOf(LARGE)),
                new MemberReport(3, true, false, attributesOf(thirdLimit))));
    }

    private void commit(Txn txn) {
        fixture.commitFromLeader(1, 1, txn);
        budgets.run(0);
    }

    private void exceedSmallLimit() {
        commit(new Txn.Create(OpCode.CREATE, "/a", new byte[(int) SMALL], Acl.OPEN_UNSAFE, false, 0, 1));
    }

    private long enforced() {
        return limit.headroomBytes(fixture.state.tree(), 0)
                + fixture.state.tree().heapBytes(HeapLayout.COMPACT);
    }

    @Test
    void theSmallestLimitAmongTheVotersThatReportOneApplies() {
        assertEquals(LARGE, enforced());
        attributes.reported(List.of(
                new MemberReport(2, true, false, attributesOf(500_000)),
                new MemberReport(3, true, true, attributesOf(0)),
                new MemberReport(4, false, true, attributesOf(100_000)),
                new MemberReport(5, true, true, Map.of("data.limitBytes", "many"))));
        assertEquals(500_000, enforced());
        attributes.reported(List.of(new MemberReport(2, true, true, attributesOf(2_000_000))));
        assertEquals(LARGE, enforced());
    }

    @Test
    void aVoterThatJoinsWithTooSmallALimitIsIgnoredUntilTheDataFits() {
        exceedSmallLimit();
        report(true, SMALL);
        assertEquals(Set.of(3L), budgets.undersized());
        assertEquals(LARGE, enforced());
        commit(new Txn.Delete(OpCode.DELETE, "/a"));
        assertTrue(budgets.undersized().isEmpty());
        assertEquals(SMALL, enforced());
    }

    @Test
    void theLimitOfAnUndersizedVoterAppliesWhileTheOthersAreNoQuorum() {
        exceedSmallLimit();
        report(false, SMALL);
        assertEquals(SMALL, enforced());
        report(true, SMALL);
        assertEquals(LARGE, enforced());
    }

    @Test
    void aLimitThatTheDataOutgrowsLaterStillApplies() {
        report(true, SMALL);
        exceedSmallLimit();
        report(true, SMALL);
        assertEquals(SMALL, enforced());
    }

    @Test
    void ephemeralsInTheReserveDoNotMakeAVoterUndersized() {
        commit(new Txn.Create(OpCode.CREATE, "/a", new byte[(int) SMALL], Acl.OPEN_UNSAFE, true, 0, 1));
        report(true, SMALL);
        assertEquals(SMALL, enforced());
    }

    @Test
    void aLimitIsComparedWithCurrentDataOnly() {
        fixture.role.become(Role.LOOKING, 0);
        report(true, SMALL);
        exceedSmallLimit();
        fixture.role.become(Role.FOLLOWING, 2);
        budgets.run(0);
        assertEquals(LARGE, enforced());
    }

    @Test
    void theLimitOfAVoterThatIsDownIsReportedAndCanBeIgnored() {
        report(true, SMALL);
        String note = budgets.lowerLimit(heap(LARGE)).orElseThrow().description();
        assertTrue(note.contains(SMALL + " bytes, that of server 3, which is down"), note);

        HeapSettings ignoring = new HeapSettings(MemoryBudget.of(1 << 30), true, 0, LARGE, true, true);
        budgets.own(ignoring);
        assertEquals(Optional.empty(), budgets.lowerLimit(ignoring));
        assertEquals(LARGE, enforced());
    }

    @Test
    void clientsLowerAnExplicitLimitOnlyIfThePoolCannotHoldBoth() {
        budgets.demand(1_000);
        assertEquals(LARGE, enforced());
        budgets.own(heap(-1));
        assertEquals(heap(-1).dataBytes() - 1_000, enforced());

        budgets.own(heap(heap(-1).dataBytes() - 400));
        assertEquals(heap(-1).dataBytes() - 1_000, enforced());
    }

    @Test
    void theClientsOfAVoterCountForTenMinutesAfterItFails() {
        budgets.own(heap(-1));
        budgets.demand(1_000);
        Map<String, String> crowded = attributes.own();
        budgets.demand(0);
        attributes.reported(List.of(new MemberReport(2, true, true, crowded)));
        assertEquals(heap(-1).dataBytes() - 1_000, enforced());
        attributes.reported(List.of(new MemberReport(2, true, false, crowded)));
        assertEquals(heap(-1).dataBytes() - 1_000, enforced());
        attributes.reported(List.of(new MemberReport(2, true, false, Map.of())));
        assertEquals(heap(-1).dataBytes() - 1_000, enforced(), "a new leader has no report of it");
        budgets.run(fixture.server.clock().monotonicMillis() + 600_000);
        assertEquals(heap(-1).dataBytes(), enforced());
    }

    @Test
    void theLimitOfAVoterThatIsDownSurvivesARestartUntilThatVoterReturns() {
        report(true, SMALL);
        budgets.run(0);

        MemberAttributes restarted = new MemberAttributes(published -> {});
        new VoterBudgets(fixture.server, 1, restarted, limit, () -> MEMBERS, stored()).own(heap(LARGE));
        restarted.reported(List.of(new MemberReport(3, true, false, Map.of())));
        assertEquals(SMALL, enforced());

        restarted.reported(List.of(new MemberReport(3, true, true, Map.of())));
        restarted.reported(List.of(new MemberReport(3, true, false, Map.of())));
        assertEquals(LARGE, enforced(), "it runs Apache ZooKeeper now");
    }

    @Test
    void aMalformedStoredLimitIsIgnored() {
        fixture.core
                .parts
                .storage()
                .values()
                .put("voterLimits", "2 many\n3 500 5 0 true\n".getBytes(StandardCharsets.UTF_8));

        assertEquals(Set.of(3L), stored().limits().keySet());
    }
}
