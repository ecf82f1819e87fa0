package io.zookit.zab.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class FirstWriteTest {
    private static boolean isWrite(Txn txn) {
        JuteWriter writer = new JuteWriter(128);
        TxnCodec.write(writer, new TxnHeader(1, 1, Zxid.of(1, 1), 0), txn, null);
        return FirstWrite.isWrite(ByteBuffer.wrap(writer.toByteArray()));
    }

    @Test
    void aChangeOfTheConfigurationZnodeIsNoClientWrite() {
        assertFalse(isWrite(new Txn.SetAcl(ZnodePath.CONFIG, Acl.OPEN_UNSAFE, 1)));
        assertFalse(isWrite(new Txn.SetData(OpCode.RECONFIG, ZnodePath.CONFIG, new byte[0], 1)));
        assertTrue(isWrite(new Txn.SetAcl("/", Acl.OPEN_UNSAFE, 1)));
        assertTrue(isWrite(new Txn.SetData(OpCode.SET_DATA, "/", new byte[0], 1)));
    }

    @Test
    void aWriteIsCommittedUpToTheFloorOrIfAStandaloneServerHasLoggedIt() {
        assertTrue(FirstWrite.of(Zxid.of(1, 2), Zxid.of(1, 2)).committed());
        assertFalse(FirstWrite.of(Zxid.of(1, 3), Zxid.of(1, 2)).committed());
        assertTrue(FirstWrite.of(Zxid.of(0, 3), 0).committed());
    }

    @Test
    void aVoteWithoutCommentsReportsNothing() {
        for (byte[] config : new byte[][] {null, "server.1=a:1:2".getBytes(StandardCharsets.UTF_8)}) {
            assertEquals(new FirstWrite(FirstWrite.UNKNOWN_ZXID, false), FirstWrite.in(config));
            assertFalse(HistoryOrigin.isPresent(config));
            assertEquals(HistoryOrigin.UNKNOWN, HistoryOrigin.in(config));
        }
    }

    @Test
    void creationsAndDeletionsAreWritesButSessionsAndFailuresAreNot() {
        assertTrue(isWrite(new Txn.Create(OpCode.CREATE, "/a", new byte[0], Acl.OPEN_UNSAFE, false, 0, 1)));
        assertTrue(isWrite(new Txn.Delete(OpCode.DELETE, "/a")));
        assertFalse(isWrite(new Txn.CreateSession(4000)));
        assertFalse(isWrite(new Txn.Rejected(ErrorCode.NO_NODE.code())));
    }
}
