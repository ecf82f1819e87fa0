package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.TryCatchBlock;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules about which storage failures the exception handlers treat as corruption. */
@Tag("slow")
class DamageRulesTest {
    /** These decide from the bytes that they have read, for example whether a write was incomplete. A failed read shows no bytes. */
    private static final Set<String> NEED_THE_BYTES = Set.of(
            "io.zookit.integrity.SnapshotDigestCheck",
            "io.zookit.snapshotting.SnapshotPreloader$Writer",
            "io.zookit.storage.encrypted.EncryptionCodec",
            "io.zookit.storage.files.FileLogReader",
            "io.zookit.storage.files.LogRecovery",
            "io.zookit.storagehost.framed.FramedSnapshots",
            "io.zookit.storagehost.framed.LogEnd",
            "io.zookit.storagehost.framed.PluginCalls",
            "io.zookit.storagehost.framed.SegmentTruncation");

    /** Reason: a handler that tolerates a wrong checksum, but not a bad sector, turns harmless damage into a failed startup. */
    @Test
    void aHandlerOfCorruptDataAlsoHandlesUnreadableData() {
        Set<String> found = new TreeSet<>();
        for (JavaClass type : SourceTree.here().classes()) {
            for (JavaCodeUnit code : type.getCodeUnits()) {
                for (TryCatchBlock block : code.getTryCatchBlocks()) {
                    if (catches(block, "CorruptStorageException")
                            && !catches(block, "UnreadableStorageException")
                            && !catches(block, "StorageException")
                            && !type.getPackageName().startsWith("io.zookit.tck")) {
                        found.add(type.getName());
                    }
                }
            }
        }
        assertEquals(new TreeSet<>(NEED_THE_BYTES), found);
    }

    private static boolean catches(TryCatchBlock block, String exception) {
        return block.getCaughtThrowables().stream()
                .anyMatch(caught -> caught.getSimpleName().equals(exception));
    }
}
