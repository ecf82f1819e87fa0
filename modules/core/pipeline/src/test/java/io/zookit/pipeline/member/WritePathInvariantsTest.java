package io.zookit.pipeline.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.thread.StateThread;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Plays a faulty consensus, and the rare events of a correct one that resemble faults. */
class WritePathInvariantsTest {
    private static final Txn TXN = new Txn.CreateSession(500);

    private final MemberFixture fixture = new MemberFixture();
    private final EnsembleReplica replica = fixture.member.replica();

    private static byte[] record(long zxid) {
        return Requests.record(new TxnHeader(1, 1, zxid, 1), TXN);
    }

    private void log(long... zxids) {
        for (long zxid : zxids) {
            replica.log(zxid, record(zxid));
        }
    }

    private static void assertViolation(String message, Executable step) {
        assertEquals(message, assertThrows(IllegalStateException.class, step).getMessage());
    }

    @Test
    void theLogTakesNoGapAndNoRepetition() {
        log(1, 2);
        assertViolation("cannot log zxid 0x2 after 0x2", () -> log(2));
        assertViolation("cannot log zxid 0x4 after 0x2", () -> log(4));
        assertViolation("cannot log zxid 0x100000002 after 0x2", () -> log(Zxid.of(1, 2)));
    }

    @Test
    void aCommitNeitherFallsNorExceedsTheLog() {
        log(1, 2);
        replica.committed(2);
        String state = ": the last commit is 0x2, and the log ends at 0x2";
        assertViolation("cannot commit zxid 0x1" + state, () -> replica.committed(1));
        assertViolation("cannot commit zxid 0x3" + state, () -> replica.committed(3));
    }

    @Test
    void aRecordThatContainsAnotherZxidIsNotLogged() {
        assertViolation("a record contains another zxid than its proposal", () -> replica.log(1, record(7)));
        assertEquals(0, fixture.core.commit.loggedZxid());
    }

    @Test
    void aViolationInACycleStopsTheServer() {
        StateThread thread = fixture.core.stateThread;
        thread.cycle(() -> {
            fixture.forwarder.logged(7, record(7));
            return false;
        });

        // The fixture throws the fatal errors that it receives.
        AssertionError fatal = assertThrows(AssertionError.class, thread.executor()::runInline);
        assertEquals("cannot queue zxid 0x7 after 0x0", fatal.getCause().getMessage());
        assertTrue(thread.isStopped());
    }

    @Test
    void theTreeSkipsNoTransaction() {
        log(1, 2);
        fixture.core.tasks.drain();
        fixture.proposals.queue().remove();
        assertViolation("cannot apply zxid 0x2 after 0x0", fixture::commit);
        assertEquals(0, fixture.state.tree().lastZxid());
    }

    @Test
    void aFollowerCannotPropose() {
        fixture.role.become(Role.FOLLOWING, 1);
        ProposeStage stage = fixture.core.propose;
        assertViolation("only a leader proposes transactions", () -> stage.propose(stage.nextHeader(1, 1), TXN));
    }

    @Test
    void nothingIsReleasedTwice() {
        assertThrows(IllegalStateException.class, () -> fixture.proposals.addForwarded(-1));
        assertThrows(IllegalStateException.class, () -> fixture.memory.chargeProposal(-1));
        assertThrows(IllegalStateException.class, () -> fixture.memory.chargeForwarded(-1));
    }

    @Test
    void anOlderEpochContinuesAfterATruncation() {
        log(1, Zxid.of(1, 1));
        replica.handle(new ReplicaEvent.Truncated(1));
        log(2);
        fixture.core.tasks.drain();
        fixture.commit();
        assertEquals(2, fixture.state.tree().lastZxid());
    }

    @Test
    void theConsensusMayCommitAPartOfTheRecoveredLogOrTheStartOfAnEpoch() {
        fixture.core.commit.restart(5);
        replica.committed(3);
        replica.committed(Zxid.of(1, 0));
        assertEquals(Zxid.of(1, 0), fixture.core.commit.committedZxid());
    }
}
