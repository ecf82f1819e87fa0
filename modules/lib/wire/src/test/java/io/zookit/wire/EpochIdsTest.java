package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Zxid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpochIdsTest {
    /** Epoch 1 ends with counter 5, epoch 2 with counter 9, and epoch 3 has no transaction. */
    private static final EpochIds OURS = EpochIds.parse("1:a:0 2:b:100000005 4:d:200000009");

    @Test
    void thousandsOfEpochsKeepTheNewestEntries() {
        EpochIds ids = EpochIds.NONE;
        for (int epoch = 1; epoch <= 5_000; epoch++) {
            ids = ids.with(new EpochIds.Entry(epoch, -epoch, Zxid.of(epoch - 1, 7)));
        }
        assertEquals(ids, EpochIds.parse(ids.text()));
        assertEquals(EpochIds.COUNT_MAX, ids.all().size());
        assertEquals(Zxid.of(5_000, 1), ids.newestZxid());
    }

    @Test
    void aTruncationRemovesTheEpochsThatLoseTheirFirstTransaction() {
        assertEquals("1:a:0 2:b:100000005", OURS.upTo(Zxid.of(2, 1)).text());
        assertEquals("1:a:0", OURS.upTo(Zxid.of(2, 0)).text());
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0",
        "garbage 2:x:1, 0",
        "1:a:0 3:c:100000005, 0",
        "1:a:0 2:f:100000005 4:f:200000003, 2",
        "4:f:200000009, 4",
        "2:f:100000005 4:d:200000009, 0"
    })
    void anotherIdAfterTheLastSharedOneIsARival(String theirs, long epoch) {
        assertEquals(epoch == 0 ? EpochIds.NO_ZXID : Zxid.of(epoch, 1), OURS.firstRivalZxid(EpochIds.parse(theirs)));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 200000007, false",
        "1:a:0, 200000007, false",
        "1:a:0 9:e:800000001, 200000007, false",
        "3:c:200000007, 200000007, false",
        "3:c:200000006, 200000007, true",
        "3:c:100000005, 200000007, true",
        "3:c:100000005, 200000000, false",
        "4:d:200000006, 200000007, false"
    })
    void onlyAnEntryProvesThatATransactionWasSkipped(String theirs, String zxid, boolean isSkipped) {
        assertEquals(isSkipped, OURS.isSkippedBy(EpochIds.parse(theirs), Long.parseLong(zxid, 16)));
    }
}
