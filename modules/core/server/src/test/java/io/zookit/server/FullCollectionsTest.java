package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class FullCollectionsTest {

    @Test
    void aFullCollectionIsReportedOnlyAboveTheThreshold() {
        FullCollections low = new FullCollections(1);
        FullCollections high = new FullCollections(Runtime.getRuntime().maxMemory());
        System.gc();
        assertTrue(low.poll() > 0);
        assertEquals(0, high.poll());
    }
}
