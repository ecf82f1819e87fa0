package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.client.ClientEnvironment;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentionBackoffTest {
    private static final long ATTEMPT_NANOS = 2_000_000;

    /** Always draws the longest pause, and records it. */
    private static final class LongestPause implements ClientEnvironment {
        private long nanos;

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public UUID randomUuid() {
            return new UUID(-1, -1);
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean await(CompletableFuture<?> future, long timeoutNanos) {
            nanos += timeoutNanos;
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "2, 5", "2147483647, 64"})
    void earlierLossesDelayAClientOnlyWhileOthersCompete(int competitors, int attempts) throws Exception {
        LongestPause environment = new LongestPause();
        ContentionBackoff backoff = new ContentionBackoff(environment);
        for (int i = 0; i < 3; i++) {
            backoff.lost();
        }
        backoff.pause(ATTEMPT_NANOS, competitors, Long.MAX_VALUE);
        assertEquals(attempts * ATTEMPT_NANOS - 1, environment.nanoTime());
    }
}
