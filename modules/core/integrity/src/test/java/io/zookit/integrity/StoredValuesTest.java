package io.zookit.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.MemberRecord;
import io.zookit.wire.StoredValue;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredValuesTest {
    private static final String ONE_VOTER =
            "server.1=a:2888:3888:participant\nserver.2=b:2888:3888:observer\nversion=1";
    private static final String TWO_VOTERS =
            "server.1=a:2888:3888:participant\nserver.2=b:2888:3888:participant\nversion=2";

    private final MemoryStorage storage = new MemoryStorage();

    private MemberRecord read() {
        return StoredValues.read(storage, "memory");
    }

    @ParameterizedTest
    @CsvSource({"acceptedEpoch, -1", "currentEpoch, 99999999999", "committed, 500000001", "membership, server.x=a"})
    void aMalformedValueCountsAsAbsent(String name, String text) {
        storage.putText(name, text);
        assertEquals(Map.of(name, "memory: the value " + name + " is malformed"), read().problems());
        assertEquals(0, read().highestEpoch());
        assertEquals("", read().membership());
    }

    @ParameterizedTest
    @CsvSource({"currentEpoch, 7", "committed, 700000001 0", "durablePosition, 1 0 7 0"})
    void anyIntactValueCanShowTheHighestEpoch(String name, String text) {
        storage.putText(StoredValue.ACCEPTED_EPOCH.key(), "3\n");
        assertEquals(3, read().highestEpoch());
        storage.putText(name, text);
        assertEquals(7, read().highestEpoch());
    }

    @Test
    void theNewerIntactCopyOfTheMembershipApplies() {
        storage.putText(StoredValue.MEMBERSHIP.key(), ONE_VOTER);
        storage.putText(StoredValue.MEMBERSHIP_COPY.key(), TWO_VOTERS);
        assertEquals(TWO_VOTERS, read().membership());
        storage.corrupt(StoredValue.MEMBERSHIP_COPY.key());
        assertEquals(ONE_VOTER, read().membership());
    }

    @Test
    void theRemedyDependsOnWhetherAnotherVoterHasTheData() {
        storage.putText(StoredValue.MEMBERSHIP.key(), ONE_VOTER);
        assertTrue(new IntegrityOptions(1, true).remedy(read(), false).contains("zkTool.sh force-quorum"));
        storage.putText(StoredValue.MEMBERSHIP.key(), TWO_VOTERS);
        assertTrue(new IntegrityOptions(1, true).remedy(read(), false).contains("copies theirs"));
        assertTrue(new IntegrityOptions(1, false).remedy(read(), false).contains("zkTool.sh resync"));
        assertTrue(new IntegrityOptions(0, true).remedy(read(), false).contains("zkTool.sh salvage"));
    }

    @Test
    void theRemedyForADatabaseNamesNoFilesAndNoOptionForFiles() {
        String remedy = new IntegrityOptions(0, true).remedy(read(), true);
        assertTrue(remedy.contains("zkTool.sh salvage CONFIG"), remedy);
        assertTrue(!remedy.contains("--restored") && !remedy.contains("file"), remedy);
    }
}
