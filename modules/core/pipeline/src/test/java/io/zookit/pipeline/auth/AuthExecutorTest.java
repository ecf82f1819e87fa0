package io.zookit.pipeline.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AuthExecutorTest {
    /** Fails in the factory, because the executors of newer JDKs do not call an overridden {@link Thread#start}. */
    private static Thread noThread() {
        throw new OutOfMemoryError("unable to create native thread (simulated)");
    }

    /** Credentials arrive on transport threads, which also serve other clients. */
    @Test
    void withoutAThreadCredentialsAreRejectedButLaterOnesAreNot() throws Exception {
        AtomicBoolean hasThreads = new AtomicBoolean();
        AuthExecutor authExecutor =
                new AuthExecutor("digest", work -> hasThreads.get() ? new Thread(work) : noThread());
        FutureTask<String> work = new FutureTask<>(() -> "proved");
        assertFalse(authExecutor.execute(work));
        assertEquals(0, authExecutor.busy());
        hasThreads.set(true);
        assertTrue(authExecutor.execute(work));
        assertEquals("proved", work.get());
        authExecutor.shutdown();
    }
}
