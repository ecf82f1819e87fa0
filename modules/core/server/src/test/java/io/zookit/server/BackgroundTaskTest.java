package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.kernel.NamedThreads;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class BackgroundTaskTest {
    @Test
    void waitingCompletesTheTaskEvenIfTheThreadIsInterrupted() {
        AtomicReference<String> doneBy = new AtomicReference<>();
        Thread.currentThread().interrupt();
        BackgroundTask.run(
                        new NamedThreads("test", "part"),
                        () -> doneBy.set(Thread.currentThread().getName()))
                .await();
        assertTrue(Thread.interrupted());
        assertEquals("zookit-test-part", doneBy.get());
    }
}
