package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.zab.driver.ZabEffects;
import org.junit.jupiter.api.Test;

/** The contract between a node and its driver. */
class ZabNodeTest {
    @Test
    void ignoresEventsBeforeItIsStarted() {
        NodeHistory created = new NodeHistory("server 1 of 1 2 3");
        created.assertIgnores("time 5000", "up 2", "vote 4 LOOKING - - round 1 epoch -");
        created.assertEffect("learner 5", "close 5");
    }

    @Test
    void aDriverWithoutAMemoryAccountReservesNoBacklog() {
        ZabEffects driver = new NoOpEffects();
        assertFalse(driver.reserveBacklog(1));
        assertTrue(driver.reserveBacklog(0), "a release always succeeds");
    }
}
