package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClosingStackTest {
    private final ClosingStack stack = new ClosingStack();
    private final List<String> closed = new ArrayList<>();

    @Test
    void closesInReverseAndOnce() {
        stack.push(() -> closed.add("storage"));
        stack.push(() -> closed.add("transport"));
        stack.close();
        stack.close();
        assertEquals(List.of("transport", "storage"), closed);
    }

    @Test
    void closesEverythingAndKeepsTheFirstFailure() {
        RuntimeException second = new IllegalStateException("second");
        RuntimeException first = new IllegalStateException("first");
        stack.push(() -> closed.add("storage"));
        stack.push(() -> {
            throw second;
        });
        stack.push(() -> {
            throw first;
        });
        assertSame(first, assertThrows(IllegalStateException.class, stack::close));
        assertArrayEquals(new Throwable[] {second}, first.getSuppressed());
        assertEquals(List.of("storage"), closed);
    }

    @Test
    void anErrorLeavesNothingOpen() {
        Error error = new NoClassDefFoundError("com/example/Pool");
        stack.push(() -> closed.add("storage"));
        stack.push(() -> {
            throw error;
        });
        stack.push(() -> closed.add("transport"));
        assertSame(error, assertThrows(NoClassDefFoundError.class, stack::close));
        assertEquals(List.of("transport", "storage"), closed);
    }

    @Test
    void anInterruptedCallerClosesEverythingAndKeepsItsStatus() {
        stack.push(() -> closed.add("interrupted: " + Thread.currentThread().isInterrupted()));
        Thread.currentThread().interrupt();
        stack.close();
        assertTrue(Thread.interrupted());
        assertEquals(List.of("interrupted: false"), closed);
    }

    @Test
    void wrapsACheckedFailure() {
        stack.push(() -> {
            throw new Exception("disk");
        });
        assertEquals(
                "closing failed: disk",
                assertThrows(IllegalStateException.class, stack::close).getMessage());
    }

    @Test
    void nothingStartsAfterClose() {
        stack.close();
        assertThrows(IllegalStateException.class, () -> stack.push(() -> {}));
    }
}
