package io.zookit.storagehost.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** The guarantee of {@link Storage#close}. */
class GuardedStorageTest {
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Semaphore entered = new Semaphore(0);
    private final Semaphore proceed = new Semaphore(0);
    private final Storage storage = GuardedStorage.of(recording(Storage.class));

    /** Records each call when it ends. A sync blocks, and a snapshot has no end. */
    private <T> T recording(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("sync")) {
                        entered.release();
                        proceed.acquire();
                    }
                    while (type == SnapshotStore.class && method.getName().equals("read")) {
                        ((SnapshotSink) arguments[1]).block(ByteBuffer.allocate(0));
                    }
                    calls.add(type.getSimpleName() + "." + method.getName());
                    return method.getReturnType().isInterface() ? recording(method.getReturnType()) : null;
                }));
    }

    @Test
    void closeWaitsForACallInProgressAndRefusesLaterOnes() throws Exception {
        TransactionLog log = storage.log();
        CompletableFuture<Void> syncing = CompletableFuture.runAsync(log::sync);
        entered.acquire();
        Thread closing = new Thread(storage::close);
        closing.start();
        while (closing.getState() != Thread.State.TIMED_WAITING && closing.isAlive()) {
            Thread.yield();
        }
        assertThrows(StorageException.class, log::roll);
        proceed.release();
        closing.join();
        syncing.get();

        assertEquals(List.of("Storage.log", "TransactionLog.sync", "Storage.close"), calls);
        assertEquals(Long.MAX_VALUE, storage.freeSpace().logBytes());
    }

    @Test
    void openReadersAndWritersAreClosedOnceBeforeTheStorage() {
        storage.log().read(0).close();
        LogReader reader = storage.log().read(0);
        SnapshotWriter writer = storage.snapshots().write(1);
        calls.clear();

        storage.close();
        assertThrows(StorageException.class, reader::next);
        assertThrows(StorageException.class, () -> writer.end(null));
        reader.close();
        writer.close();

        assertEquals(3, calls.size(), calls::toString);
        assertEquals(Set.of("LogReader.close", "SnapshotWriter.close"), Set.copyOf(calls.subList(0, 2)));
        assertEquals("Storage.close", calls.get(2));
    }

    @Test
    void closeInterruptsAReceiverThatIsBlocked() throws Exception {
        SnapshotStore snapshots = storage.snapshots();
        CompletableFuture<Boolean> staysInterrupted = CompletableFuture.supplyAsync(() -> {
            Optional<StorageException> failure = SnapshotStore.verify(snapshots, 1, () -> {
                entered.release();
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
            });
            return failure.isEmpty() || Thread.currentThread().isInterrupted();
        });
        entered.acquire();
        storage.close();
        assertFalse(staysInterrupted.get());
    }

    @Test
    void closeEndsTheReadOfASnapshot() throws Exception {
        SnapshotStore snapshots = storage.snapshots();
        CompletableFuture<Optional<StorageException>> reading = CompletableFuture.supplyAsync(() ->
                SnapshotStore.verify(snapshots, 1, () -> entered.release(1 - Math.min(1, entered.availablePermits()))));
        entered.acquire();
        storage.close();
        assertEquals("the storage is closed", reading.get().orElseThrow().getMessage());
    }
}
