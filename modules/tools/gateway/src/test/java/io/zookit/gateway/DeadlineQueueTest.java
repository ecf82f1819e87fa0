package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class DeadlineQueueTest {
    private final DeadlineQueue<String> queue = new DeadlineQueue<>();
    private final DeadlineQueue<String>.Entry first = queue.new Entry("first");

    @Test
    void onlyDueEntriesAreReturnedAndOnlyOnce() {
        queue.new Entry("second").dueBy(20);
        first.dueBy(30);
        first.dueBy(10);
        first.dueBy(40);
        assertEquals(List.of("first"), queue.takeDue(19));
        assertEquals(20, queue.nextMillis());
        assertEquals(List.of("second"), queue.takeDue(50));
    }

    @Test
    void aClosedEntryCannotBeScheduled() {
        first.dueBy(10);
        first.close();
        first.dueBy(5);
        assertEquals(Long.MAX_VALUE, queue.nextMillis());
    }
}
