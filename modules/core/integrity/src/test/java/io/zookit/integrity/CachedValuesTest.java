package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.StorageException;
import io.zookit.wire.StoredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CachedValuesTest {
    private final MemoryStorage stored = new MemoryStorage();
    private final List<StorageException> deferred = new ArrayList<>();
    private final CachedValues values = new CachedValues(stored, Set.of("ignored"), origin -> {}, deferred::add);

    private void fillDisk() {
        stored.failures.put("put", new StorageException("No space left on device", null));
    }

    @ParameterizedTest
    @EnumSource(StoredValue.class)
    void onlyAValueThatMayBeOutdatedOutlivesAFailedWrite(StoredValue value) {
        Set<String> deferrable = Set.of("committed", "epochIds", "membershipSettled", "clientDemand", "voterLimits");
        fillDisk();
        if (!deferrable.contains(value.key())) {
            assertThrows(StorageException.class, () -> values.put(value.key(), "5 7".getBytes(UTF_8)));
            return;
        }
        values.put(value.key(), "5 7".getBytes(UTF_8));
        values.put(value.key(), "6 7".getBytes(UTF_8));
        assertEquals(2, deferred.size());
        assertEquals(List.of(), values.rewriteDamaged(), "a pending write is not damage");
        assertFalse(values.retryFailedWrites());

        stored.failures.clear();

        assertTrue(values.retryFailedWrites());
        assertEquals("6 7", stored.text(value.key()));
    }

    @Test
    void aFailedWriteOfTheOriginIsReportedAndRetriedLikeAValue() {
        MemoryStorage origins = new MemoryStorage();
        origins.failures.put("put", new StorageException("No space left on device", null));
        CachedValues withOrigin =
                new CachedValues(stored, Set.of(), origin -> origins.putText("origin", "" + origin), deferred::add);

        withOrigin.put("committed", "5 7".getBytes(UTF_8));

        assertEquals("5 7", stored.text("committed"));
        assertEquals(1, deferred.size());
        assertFalse(withOrigin.retryFailedWrites());
        origins.failures.clear();
        assertTrue(withOrigin.retryFailedWrites());
        assertEquals("7", origins.text("origin"));
    }

    @Test
    void aReplacedStorageGetsNoPendingFloor() {
        ActiveData old = ActiveData.of(stored, Set.of(), origin -> {}, deferred::add);
        fillDisk();
        old.values().put("committed", "5 7".getBytes(UTF_8));
        stored.failures.clear();

        new ReplaceableStorage(old).replace(ActiveData.empty("", Map.of()));

        assertTrue(old.position().saveAll());
        assertNull(stored.get("committed"));
    }

    @Test
    void aFloorOfZeroMustBeStoredAndCancelsAPendingFloor() {
        fillDisk();
        values.put("committed", "5 7".getBytes(UTF_8));
        assertThrows(StorageException.class, () -> values.put("committed", "0 0".getBytes(UTF_8)));
        values.put("committed", "5 7".getBytes(UTF_8));
        stored.failures.clear();

        values.put("committed", "0 0".getBytes(UTF_8));

        assertTrue(values.retryFailedWrites());
        assertEquals("0 0", stored.text("committed"));
    }

    @Test
    void corruptMissingAndOutdatedValuesAreServedFromMemoryAndRewritten() {
        for (String name : List.of("corrupt", "intact", "missing", "outdated")) {
            stored.putText(name, "current");
            assertEquals("current", new String(values.get(name), UTF_8));
        }
        stored.corrupt("corrupt");
        stored.values.remove("missing");
        stored.putText("outdated", "earlier");

        assertEquals("current", new String(values.get("corrupt"), UTF_8));
        assertEquals(List.of("corrupt", "missing", "outdated"), values.rewriteDamaged());
        assertEquals("current", stored.text("outdated"));
        assertEquals(List.of(), values.rewriteDamaged());
    }

    @Test
    void anIgnoredValueIsAbsentUntilItIsWritten() {
        stored.corrupt("ignored");
        assertNull(values.get("ignored"));
        values.put("ignored", "new".getBytes(UTF_8));
        assertEquals("new", new String(values.get("ignored"), UTF_8));
    }

    @Test
    void callersCannotChangeTheCachedBytes() {
        byte[] written = {1};
        values.put("name", written);
        written[0] = 2;
        values.get("name")[0] = 3;
        assertArrayEquals(new byte[] {1}, values.get("name"));
    }

    @Test
    void theMembershipIsWrittenTwice() {
        values.put(StoredValue.MEMBERSHIP.key(), "members".getBytes(UTF_8));
        assertEquals("members", stored.text(StoredValue.MEMBERSHIP_COPY.key()));
    }
}
