package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.metrics.Clearance;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.transport.PeerFacts;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SessionCacheTest {
    private static final long LIMIT = 10 << 20;

    private final SessionCache cache = new SessionCache(() -> Optional.of(new Account()));
    private long charged;

    @Test
    void theLargestCallIsChargedUntilAllRequestsHaveEnded() {
        cache.requestStarted();
        cache.requestStarted();
        assertTrue(cache.admits(LIMIT / 2));
        assertTrue(cache.admits(LIMIT));
        assertFalse(cache.admits(LIMIT + 1));
        cache.requestEnded();
        assertEquals(LIMIT, charged);
        cache.requestEnded();
        assertEquals(0, charged);
    }

    @Test
    void aFullAccountStillAdmitsTheDataOfOneZnode() {
        charged = LIMIT;
        assertTrue(cache.admits(1 << 20));
        assertFalse(cache.admits(3 << 20));
    }

    private final class Account implements StateAccess {
        @Override
        public boolean tryChargeMemory(long bytes) {
            boolean fits = charged + bytes <= LIMIT;
            chargeMemory(fits ? bytes : 0);
            return fits;
        }

        @Override
        public void chargeMemory(long bytes) {
            charged += bytes;
        }

        @Override
        public Clearance clearance(PeerFacts client, String scheme, byte[] credentials) {
            throw new UnsupportedOperationException();
        }

        @Override
        public StoredSnapshot takeSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public long restore(Consumer<SnapshotSink> content) {
            throw new UnsupportedOperationException();
        }
    }
}
