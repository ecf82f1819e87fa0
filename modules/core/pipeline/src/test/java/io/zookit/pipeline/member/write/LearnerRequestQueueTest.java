package io.zookit.pipeline.member.write;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LearnerRequestQueueTest {
    private static final long LEARNER = 7;
    private static final long SESSION = 0x200_0000_0000_0001L;
    private static final int HEAP_BYTES = 16 << 20;
    private static final int LARGE_WRITES = 40;

    private final MemberFixture fixture = new MemberFixture();

    @BeforeEach
    void forwardMoreThanTheHeap() {
        fixture.memory.limits(new MemoryLimits(MemoryBudget.of(HEAP_BYTES), 1 << 20, 1_024, 1 << 20, true));
        fixture.role.become(Role.LEADING, 1, true);
        fixture.state.sessions().add(SESSION, TIMEOUT_MILLIS);
        for (int cxid = 0; cxid <= LARGE_WRITES; cxid++) {
            byte[] body = Requests.create("/" + cxid, false, cxid < LARGE_WRITES ? 500_000 : 10);
            fixture.leader.requested(
                    LEARNER, new ForwardedRequest(SESSION, cxid, OpCode.CREATE.code(), body, List.of()));
        }
    }

    @Test
    void largeWritesThatDoNotFitAreRefusedInOrder() {
        assertTrue(fixture.memory.clientBytes() > HEAP_BYTES / 4);
        assertTrue(fixture.memory.clientBytes() < HEAP_BYTES / 2);

        List<Integer> cxids = new ArrayList<>();
        List<Txn> transactions = new ArrayList<>();
        while (fixture.leader.hasQueued()) {
            fixture.leader.processQueued();
            for (PendingTxn write : fixture.proposals.queue()) {
                cxids.add(write.header().cxid());
                transactions.add(write.txn());
            }
            fixture.commit();
        }

        assertEquals(IntStream.rangeClosed(0, LARGE_WRITES).boxed().toList(), cxids);
        assertEquals(Txn.Create.class, transactions.get(0).getClass());
        assertEquals(new Txn.Rejected(ErrorCode.API_ERROR.code()), transactions.get(LARGE_WRITES - 1));
        assertEquals(Txn.Create.class, transactions.get(LARGE_WRITES).getClass(), "a small write");
        assertEquals(0, fixture.memory.clientBytes());
    }

    @Test
    void anotherSessionsWriteStillFitsAndCountsAsItsHeapRegion() {
        long before = fixture.memory.clientBytes();
        byte[] body = Requests.create("/other", false, 530_000);
        fixture.leader.requested(LEARNER, new ForwardedRequest(SESSION + 1, 1, OpCode.CREATE.code(), body, List.of()));

        assertEquals(1 << 20, fixture.memory.clientBytes() - before);
    }

    @Test
    void theEndOfTheRoleReleasesTheMemory() {
        fixture.leader.end();

        assertEquals(0, fixture.memory.clientBytes());
    }
}
