package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.PersistedStat;
import org.junit.jupiter.api.Test;

class LeafRecordTest {

    @Test
    void eachByteOfTheNameAndNoOtherIsValidated() {
        PersistedStat stat = new PersistedStat(1, 1, 1, 1, -1, 0, 0, 0, 1);
        for (int length = 1; length <= 25; length++) {
            byte[] record = new byte[LeafRecord.HEADER_BYTES + length + 1];
            for (int index = -7; index <= length; index++) {
                for (int value = Byte.MIN_VALUE; value <= Byte.MAX_VALUE; value++) {
                    LeafRecord.write(record, 0, ".".repeat(length), 0, new byte[1], stat);
                    record[LeafRecord.HEADER_BYTES + index] = (byte) value;
                    boolean isInName = index >= 0 && index < length;
                    assertEquals(!isInName || (value >= 0 && value != '/'), LeafRecord.isValid(record, 0));
                }
            }
        }
    }
}
