package io.zookit.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DataRepairTest {
    private static final IntegrityOptions STANDALONE = new IntegrityOptions(0, true, true);
    private static final IntegrityOptions MEMBER = new IntegrityOptions(3, true, true);

    private final MemorySite site = new MemorySite();
    private final MemoryStorage files = site.current;

    @BeforeEach
    void fill() {
        files.addRecords(1, 5);
        files.putText(StoredValues.ACCEPTED_EPOCH, "7");
    }

    @Test
    void aStandaloneServerDoesNotStartWithAShortenedLog() {
        try (DataRepair repair = site.open(STANDALONE)) {
            assertEquals(DataState.OK, repair.state());
            repair.savePosition(true);
        }
        files.truncateAfter(4);
        assertThrows(CorruptStorageException.class, () -> site.open(STANDALONE));
    }

    @Test
    void aMemberHidesDamagedDataAndKeepsItsEpochWhenItSetsItAside() {
        files.corrupt(StoredValues.COMMITTED);
        DataRepair repair = site.open(MEMBER);
        assertEquals(DataState.DAMAGED, repair.state());
        assertEquals(0, repair.storage().log().lastZxid());
        assertTrue(repair.maySetAside());

        assertEquals(MemorySite.OLD_FILES, repair.setAside());
        repair.storage().log().append(1, new byte[0]);

        assertEquals(DataState.COPYING, repair.state());
        assertEquals("7", site.current.text(StoredValues.ACCEPTED_EPOCH));
        assertEquals(List.of(5L, 1L), List.of(files.lastZxid(), site.current.lastZxid()));
        assertNull(site.unfinished);
    }

    @Test
    void aRecoveryThatFindsDamageIsRepeatedWithoutTheData() {
        files.corrupt("record 3");
        DataRepair repair = site.open(MEMBER);
        long recovered =
                repair.recover(() -> new StateReader(repair.storage(), skipped -> {}).replay((zxid, record) -> {}));
        assertEquals(0, recovered);
        assertEquals(DataState.DAMAGED, repair.state());
    }

    @Test
    void theConfigurationCanForbidARepair() {
        files.corrupt("open");
        assertFalse(site.open(new IntegrityOptions(3, true, false)).maySetAside());
        site.atRepairLimit = true;
        assertFalse(site.open(MEMBER).maySetAside());
    }
}
