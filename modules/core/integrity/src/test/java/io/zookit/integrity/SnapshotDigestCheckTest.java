package io.zookit.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.storage.CorruptStorageException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SnapshotDigestCheckTest {
    @Test
    void aMissingOrEqualDigestIsNoMismatch() {
        SnapshotDigestCheck check = SnapshotDigestCheck.rejecting();
        check.compare(5, null, 1);
        check.compare(5, 1_000L, 1_000);
        assertFalse(check.hasRejected());
    }

    @Test
    void aMismatchIsAcceptedIfTheRecoveryFailsWithoutTheSnapshot() {
        assertEquals(
                Optional.of("snapshot of 0x5: recorded digest 1, computed digest 2"),
                SnapshotDigestCheck.recover(check -> {
                    check.compare(5, 1L, 2);
                    return check.accepted();
                }));
    }

    @Test
    void otherCorruptionIsNotRetried() {
        AtomicInteger attempts = new AtomicInteger();
        assertThrows(
                CorruptStorageException.class,
                () -> SnapshotDigestCheck.recover(check -> {
                    attempts.incrementAndGet();
                    throw new CorruptStorageException("the log is corrupt");
                }));
        assertEquals(1, attempts.get());
    }
}
