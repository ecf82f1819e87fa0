package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.wire.QuorumMessage;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader without a commit floor has lost its data, and has reached a later epoch than a server with data. */
@Timeout(180)
class SnapshotWithoutDataTest {
    private static final long KEPT = Zxid.of(1, 1);
    private static final long LATER = Zxid.of(2, 5);

    @TempDir
    private Path directory;

    @Test
    void dataIsNotGivenUpForASnapshotThatNoClientHasWrittenTo() throws IOException {
        try (TestEnsemble ensemble =
                new TestEnsemble(new MemoryStorageProvider(), directory, "participant", "participant", "participant")) {
            Txn create = new Txn.Create(OpCode.CREATE, "/kept", null, Acl.OPEN_UNSAFE, false, 0, -1);
            ensemble.change(1, storage -> {
                storage.log().append(KEPT, TinyServer.record(new TxnHeader(1, 1, KEPT, 1), create));
                storage.log().sync();
            });
            TinyServer server = ensemble.start(1);
            try (ScriptedLeader leader = new ScriptedLeader(ensemble, 2, LATER)) {
                leader.sendUnwrittenState(LATER, "");
                assertThrows(EOFException.class, () -> leader.await(QuorumMessage.Ack.class));
            }
            assertTrue(server.has("/kept"));
            ensemble.stop(1);
            ensemble.change(1, storage -> {
                assertEquals(List.of(), storage.snapshots().zxids());
                assertEquals(KEPT, storage.log().lastZxid());
            });
        }
    }
}
