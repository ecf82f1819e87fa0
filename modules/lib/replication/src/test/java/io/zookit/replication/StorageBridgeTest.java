package io.zookit.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.tck.PluginUnderTest;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A member's event loop never blocks on a full log, because it must keep serving its links. */
class StorageBridgeTest {
    private final Storage storage =
            PluginUnderTest.create(new MemoryStorageProvider(), Map.of(), Path.of("bridge"), Path.of("bridge"));
    private final List<String> logged = new ArrayList<>();
    private final List<Long> deferred = new ArrayList<>();
    private final List<Runnable> afterLog = new ArrayList<>();
    private final List<Runnable> background = new ArrayList<>();
    private int room = 1;
    private final EnsembleReplica replica = (EnsembleReplica) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {EnsembleReplica.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "storage" -> storage;
                case "hasLogRoom" -> room > 0;
                case "log" -> take("record " + arguments[0]);
                case "afterLog" -> {
                    afterLog.add((Runnable) arguments[0]);
                    yield take("work");
                }
                case "handle" -> {
                    deferred.add(((ReplicaEvent.Proposed) arguments[0]).zxid());
                    yield null;
                }
                case "inBackground" -> {
                    background.add((Runnable) arguments[0]);
                    yield null;
                }
                case "storageFailed" -> logged.add("failure");
                default -> throw new AssertionError(method);
            });
    private final StorageBridge bridge =
            new StorageBridge(replica, new StoredHistory(storage), Runnable::run, event -> {});

    private Object take(String what) {
        assertTrue(room-- > 0, "the loop would wait");
        logged.add(what);
        return null;
    }

    @Test
    void recordsBlockedByAFullLogAreAppendedInOrder() {
        bridge.append(1, new byte[0]);
        assertFalse(bridge.isHeldUp());
        bridge.append(2, new byte[0]);
        bridge.store(() -> {});
        bridge.append(3, new byte[0]);
        assertTrue(bridge.isHeldUp());
        room = 1;
        bridge.append(4, new byte[0]);
        assertEquals(List.of("record 1"), logged);
        assertEquals(List.of(2L, 3L, 4L), deferred, "the replica can apply them meanwhile");
        bridge.proceed();
        assertTrue(bridge.isHeldUp());
        room = 3;
        bridge.proceed();
        assertFalse(bridge.isHeldUp());
        assertEquals(List.of("record 1", "record 2", "work", "record 3", "record 4"), logged);
    }

    @Test
    void onlyTheNewestCommitFloorIsSavedAndNotOnTheLogThread() {
        storage.open();
        bridge.saveCommitted(5, 7);
        bridge.saveCommitted(6, 7);
        assertEquals(List.of(), logged);
        assertEquals(1, background.size());
        background.forEach(Runnable::run);
        assertEquals("6 7", savedFloor());
    }

    @Test
    void aPendingCommitFloorDoesNotOutliveADiscardedHistory() {
        storage.open();
        bridge.saveCommitted(5, 7);
        bridge.saveCommitted(0, 0);
        afterLog.forEach(Runnable::run);
        background.forEach(Runnable::run);
        assertEquals("0 0", savedFloor());
    }

    @Test
    void theOperationsBehindAFailedOneAreSkipped() {
        storage.open();
        room = 2;
        bridge.store(() -> {
            throw new StorageException("the disk has failed", null);
        });
        bridge.saveEpochs(3, 3);
        afterLog.forEach(Runnable::run);
        assertNull(storage.values().get("currentEpoch"));
        assertEquals(List.of("work", "work", "failure"), logged, "the replica discards its queued records");
    }

    private String savedFloor() {
        return new String(storage.values().get("committed"), StandardCharsets.US_ASCII);
    }
}
