package io.zookit.zab.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import io.zookit.wire.EpochIds;
import io.zookit.zab.NoOpEffects;
import io.zookit.zab.driver.ZabSettings;
import org.junit.jupiter.api.Test;

class LocalLogTest {
    private final LocalLog log =
            new LocalLog(ZabSettings.of(1, 2000, 10, 5).limits(), StoredState.empty(), new NoOpEffects());

    /** Otherwise a server that has lost its leader would consider its storage stalled, and never vote again. */
    @Test
    void recordsSyncedDuringASnapshotCountWhenItIsAbandoned() {
        long zxid = Zxid.of(1, 1);
        log.append(zxid, new byte[1]);
        log.beginInstallation(EpochIds.NONE);
        assertFalse(log.appended(zxid), "the snapshot is going to take its place");
        log.abandoned();
        assertTrue(log.isDurable());
    }

    @Test
    void aRepeatedReportOfASyncIsNoProgress() {
        log.append(Zxid.of(1, 1), new byte[1]);
        log.append(Zxid.of(1, 2), new byte[1]);
        assertTrue(log.appended(Zxid.of(1, 2)));
        assertFalse(log.appended(Zxid.of(1, 2)));
        assertFalse(log.appended(Zxid.of(1, 1)));
        assertEquals(Zxid.of(1, 2), log.durableZxid());
    }

    @Test
    void reportsAboutRecordsThatAreBeingTruncatedAreIgnored() {
        log.append(Zxid.of(1, 1), new byte[1]);
        log.append(Zxid.of(1, 2), new byte[1]);
        log.truncate(Zxid.of(1, 1));
        assertFalse(log.appended(Zxid.of(1, 2)));
        log.purged(Zxid.of(1, 2));
        log.truncated(Zxid.of(1, 1));
        log.reloaded();
        assertEquals(Zxid.of(1, 1), log.durableZxid());
        assertEquals(History.EMPTY.with(Zxid.of(1, 1)), log.history());
    }
}
