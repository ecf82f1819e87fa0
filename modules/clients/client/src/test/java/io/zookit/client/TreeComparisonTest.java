package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TreeComparisonTest {
    @Test
    void reportsAChildThatIsDeletedBetweenTheReadsOfItsParentAndOfItself() {
        List<String> events = new ArrayList<>();
        TreeComparison comparison = new TreeComparison(false, event -> events.add(event.type() + " " + event.path()));
        comparison.begin("/a", 3);
        Children unchanged = new Children(List.of("b"), new Stat(1, 1, 0, 0, 0, 1, 0, 0, 0, 1, 2));
        comparison.take(comparison.next(), new StreamRequests.Listing(unchanged, ErrorCode.OK, 3));
        assertEquals(List.of(), events);
        assertTrue(comparison.covers("/a/b"), "the stream ignores the event of the deletion");

        comparison.take(comparison.next(), new StreamRequests.Listing(null, ErrorCode.NO_NODE, 4));

        assertEquals(List.of("CHILDREN_CHANGED /a"), events);
    }
}
