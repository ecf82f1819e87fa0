package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that large transactions are encoded and decoded without needless copies of their data. */
class LargeTxnTest {
    private static final TxnHeader HEADER = new TxnHeader(1, 2, 3, 4);

    @ParameterizedTest
    @CsvSource({"1, 4000000", "3, 16384", "200, 16383", "50000, 7"})
    void aSharingWriterProducesTheSameRecordAndStaysSmall(int parts, int dataBytes) {
        Txn txn = multi(parts, dataBytes);
        JuteWriter sharing = new JuteWriter(64, 16 << 10);

        assertArrayEquals(encode(new JuteWriter(64), txn), encode(sharing, txn));
        assertTrue(sharing.capacity() <= 256 << 10);
    }

    @Test
    void theFieldsAfterALongValueDoNotDoubleTheArray() {
        JuteWriter writer = new JuteWriter(64);
        encode(writer, multi(1, 4_000_000));

        assertTrue(writer.capacity() < 4_100_000);
    }

    @Test
    void aReaderThatSkipsDataReadsAllOtherFields() {
        byte[] record = encode(new JuteWriter(64), multi(2, 100));

        assertEquals(
                new Txn.Multi(Collections.nCopies(2, new Txn.SetData(OpCode.SET_DATA, "/a", null, 7))),
                TxnCodec.read(JuteReader.skippingData(ByteBuffer.wrap(record))).txn());
        assertThrows(
                WireFormatException.class,
                () -> TxnCodec.read(JuteReader.skippingData(ByteBuffer.wrap(record, 0, 200))));
    }

    private static Txn multi(int parts, int dataBytes) {
        byte[] data = new byte[dataBytes];
        new Random(dataBytes).nextBytes(data);
        return new Txn.Multi(Collections.nCopies(parts, new Txn.SetData(OpCode.SET_DATA, "/a", data, 7)));
    }

    private static byte[] encode(JuteWriter writer, Txn txn) {
        TxnCodec.write(writer, HEADER, txn, 5L);
        return writer.toByteArray();
    }
}
