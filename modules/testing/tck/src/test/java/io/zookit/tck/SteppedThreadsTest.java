package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SteppedThreadsTest {
    @Test
    void threadRunsOnlyWhenStepped() throws InterruptedException {
        SteppedThreads threads = new SteppedThreads();
        List<String> done = new ArrayList<>();
        Thread first = threads.newThread(
                () -> done.add("first in " + Thread.currentThread().getName()));
        Thread second = threads.newThread(() -> done.add("second"));
        assertFalse(threads.isWaiting());
        first.start();
        second.start();
        assertTrue(threads.isWaiting());
        assertEquals(List.of(), done);
        threads.step();
        assertEquals(List.of("first in " + Thread.currentThread().getName()), done);
        threads.step();
        threads.step();
        assertEquals(2, done.size());
        // Closing a plugin must not block on these threads.
        second.join();
        assertFalse(second.isAlive());
    }
}
