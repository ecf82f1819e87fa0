package io.zookit.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.StorageException;
import io.zookit.wire.DurablePosition;
import io.zookit.wire.StoredValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntegrityCheckTest {
    private final MemoryStorage storage = new MemoryStorage();
    private final IntegrityCheck member = new IntegrityCheck(storage, new IntegrityOptions(3, true));
    private final IntegrityCheck standalone = new IntegrityCheck(storage, new IntegrityOptions(0, true));

    private static void assertCost(Damage.Cost cost, String problem, List<Damage> found) {
        assertEquals(List.of(cost), found.stream().map(Damage::cost).toList(), found::toString);
        assertTrue(found.get(0).description().contains(problem), found::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "acceptedEpoch, STATE, NONE",
        "currentEpoch, STATE, NONE",
        "committed, STATE, NONE",
        "unsynced, STATE, NONE",
        "membership, STATE, NONE",
        "membershipCopy, NONE, NONE",
        "durablePosition, NONE, NONE",
        "sessionSecret, NONE, STATE"
    })
    void theCostOfACorruptValueDependsOnTheRole(String name, Damage.Cost ofMember, Damage.Cost ofStandalone) {
        storage.corrupt(name);
        assertCost(ofMember, name, member.values());
        assertCost(ofStandalone, name, standalone.values());
    }

    @Test
    void anAcceptedEpochBehindTheOtherValuesIsLostState() {
        storage.putText(StoredValue.ACCEPTED_EPOCH.key(), "2");
        storage.putText(StoredValue.CURRENT_EPOCH.key(), "2");
        assertEquals(List.of(), member.values());
        storage.putText(
                StoredValue.POSITION.key(),
                DurablePosition.UNKNOWN.withEnd(0, 3).text());
        assertCost(Damage.Cost.STATE, "epoch 3 had been accepted", member.values());
        assertEquals(List.of(), standalone.values());
    }

    @Test
    void aLogThatEndsBeforeTheCommitFloorIsDamagedOnlyIfItWasSynced() {
        storage.addRecords(1, 4);
        storage.putText(StoredValue.COMMITTED.key(), "5 0");
        assertCost(Damage.Cost.STATE, "the data ends with 0x4, but 0x5 was durable", member.values());
        storage.syncsLog = false;
        assertEquals(List.of(), member.values());
        storage.syncsLog = true;
        storage.snapshots.add(5L);
        assertEquals(List.of(), member.values());
    }

    @Test
    void corruptionCostsStateOnlyIfNoOtherFileReplacesIt() {
        storage.addRecords(1, 4);
        storage.snapshots.add(2L);
        storage.corrupt("snapshot 2");
        assertCost(Damage.Cost.NONE, "snapshot 2", member.state(() -> {}));
        storage.corrupt("record 1");
        assertCost(Damage.Cost.STATE, "record 1", member.state(() -> {}));
        storage.failures.remove("snapshot 2");
        assertEquals(List.of(), member.state(() -> {}));
    }

    @Test
    void aFailureThatIsNoDamageIsThrown() {
        storage.addRecords(1, 1);
        for (String part : List.of("open", "record 1", StoredValue.COMMITTED.key())) {
            storage.failures.put(part, new StorageException("wrong key", null));
        }
        assertThrowsExactly(StorageException.class, () -> new InspectedData(storage, member.options()));
        assertThrowsExactly(StorageException.class, member::values);
        assertThrowsExactly(StorageException.class, () -> member.state(() -> {}));
    }
}
