package io.zookit.zab.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import org.junit.jupiter.api.Test;

class FirstWriteTest {
    @Test
    void aWriteIsCommittedUpToTheFloorOrIfAStandaloneServerHasLoggedIt() {
        assertTrue(FirstWrite.of(Zxid.of(1, 2), Zxid.of(1, 2)).committed());
        assertFalse(FirstWrite.of(Zxid.of(1, 3), Zxid.of(1, 2)).committed());
        assertTrue(FirstWrite.of(Zxid.of(0, 3), 0).committed());
    }
}
