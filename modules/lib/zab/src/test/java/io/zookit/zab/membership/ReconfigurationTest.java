package io.zookit.zab.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ReconfigurationTest {
    private static final int TYPE_OFFSET = 28;
    private static final byte[] MEMBERS = "server.1=a:1:2".getBytes(StandardCharsets.UTF_8);

    private static byte[] record(byte[] members) {
        JuteWriter writer = new JuteWriter(128);
        Txn txn = new Txn.SetData(OpCode.RECONFIG, ZnodePath.CONFIG, members, -1);
        TxnCodec.write(writer, new TxnHeader(1, 1, 7, 0), txn, null);
        return writer.toByteArray();
    }

    @Test
    void allFourBytesOfTheTypeMustMatch() {
        assertEquals(Membership.parse(MEMBERS).withVersion(7), Reconfiguration.in(7, record(MEMBERS)));
        for (int i = 0; i < Integer.BYTES; i++) {
            byte[] other = record(MEMBERS);
            other[TYPE_OFFSET + i] ^= 1;
            assertFalse(Reconfiguration.is(other));
        }
    }

    @Test
    void anIncompleteRecordHasNoMembership() {
        assertNull(Reconfiguration.in(7, ByteBuffer.wrap(Arrays.copyOf(record(MEMBERS), TYPE_OFFSET + 3))));
        assertNull(Reconfiguration.in(7, record(null)));
    }
}
