package io.zookit.pipeline.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AuthExecutorTest {
    /** The system has no room for it. */
    private static final class MissingThread extends Thread {
        @Override
        public synchronized void start() {
            throw new OutOfMemoryError("unable to create native thread, as a test wants it");
        }
    }

    /** Credentials come on the threads of the transport, which serve other clients too. */
    @Test
    void withoutAThreadCredentialsAreTurnedAwayAndLaterOnesAreNot() throws Exception {
        AtomicBoolean hasThreads = new AtomicBoolean();
        AuthExecutor authExecutor =
                new AuthExecutor("digest", work -> hasThreads.get() ? new Thread(work) : new MissingThread());
        FutureTask<String> work = new FutureTask<>(() -> "proved");
        assertFalse(authExecutor.execute(work));
        assertEquals(0, authExecutor.busy());
        hasThreads.set(true);
        assertTrue(authExecutor.execute(work));
        assertEquals("proved", work.get());
        authExecutor.shutdown();
    }
}
