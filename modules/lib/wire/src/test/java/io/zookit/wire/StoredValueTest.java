package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoredValueTest {
    private static String keys(Predicate<StoredValue> filter) {
        return Stream.of(StoredValue.values())
                .filter(filter)
                .map(StoredValue::key)
                .collect(Collectors.joining(" "));
    }

    @Test
    void theKeysAreTheReleasedOnesAndTheAcceptedEpochIsReadLast() {
        assertEquals(
                "currentEpoch committed unsynced forked branches epochIds membership membershipCopy membershipSettled durablePosition"
                        + " sessionSecret admission voterLimits clientDemand acceptedEpoch",
                keys(value -> true));
    }

    @Test
    void aConversionKeepsTheHistoryAndARebuildOnlyTheSecretAndItsRule() {
        assertEquals("epochIds membershipSettled", keys(value -> !value.survivesConversion()));
        assertEquals("sessionSecret admission", keys(StoredValue::survivesRebuild));
    }

    @Test
    void aCommitMarkIsTwoUnsignedHexadecimalNumbers() {
        CommitMark mark = new CommitMark(0x10000000aL, -1);
        assertEquals("10000000a ffffffffffffffff", mark.text());
        assertEquals(Optional.of(mark), CommitMark.parse(mark.text()));
        for (String malformed : List.of("", "1", "1 2 3", "1 x", "-1 2", "1 10000000000000000")) {
            assertEquals(Optional.empty(), CommitMark.parse(malformed), malformed);
        }
    }
}
