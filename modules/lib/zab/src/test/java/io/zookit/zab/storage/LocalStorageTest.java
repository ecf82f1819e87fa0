package io.zookit.zab.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.EpochIds;
import io.zookit.wire.Unsynced;
import io.zookit.zab.NoOpEffects;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabSettings;
import org.junit.jupiter.api.Test;

class LocalStorageTest {
    private final ZabSettings settings = ZabSettings.of(1, 2000, 10, 5);
    private final NoOpEffects driver = new NoOpEffects() {
        @Override
        public boolean maySetDataAside() {
            return true;
        }
    };
    private final LocalStorage storage =
            new LocalStorage(settings, new NodeClock(settings), driver, driver, StoredState.empty());

    @Test
    void dataIsNotSetAsideWhileTheLogIsBeingReplaced() {
        storage.log().beginInstallation(EpochIds.NONE);
        assertFalse(storage.maySetAside());
        storage.log().abandoned();
        assertTrue(storage.maySetAside());
    }

    @Test
    void dataIsNotSetAsideWhileAnEpochIsBeingSaved() {
        storage.epochs().accept(1);
        assertFalse(storage.maySetAside());
        storage.epochs().saved(1, 0);
        assertTrue(storage.maySetAside());
    }

    @Test
    void dataIsNotSetAsideWhileTheMarkIsBeingSaved() {
        storage.syncMark().raise(Unsynced.DAMAGED);
        assertFalse(storage.maySetAside());
        storage.syncMark().saved(Unsynced.DAMAGED);
        assertTrue(storage.maySetAside());
    }
}
