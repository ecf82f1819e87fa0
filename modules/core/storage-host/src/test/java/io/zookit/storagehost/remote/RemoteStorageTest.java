package io.zookit.storagehost.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The context has no directories, so a storage that used one would fail. */
class RemoteStorageTest implements PluginContext {
    private final MemoryDatabase database = new MemoryDatabase();
    private final RandomGenerator random = new SplittableRandom(1);

    private RemoteStorage storage() {
        return new RemoteStorage(database, this);
    }

    private static void write(Storage storage, long zxid) {
        storage.open();
        storage.log().append(zxid, new byte[] {1});
        storage.log().sync();
        storage.values().put("secret", new byte[] {(byte) zxid});
    }

    private void assertCurrent(long zxid) {
        try (Storage view = storage().readOnlyView().orElseThrow()) {
            view.open();
            assertEquals(zxid, view.log().lastZxid());
            assertArrayEquals(new byte[] {(byte) zxid}, view.values().get("secret"));
        }
    }

    @AfterEach
    void closesAllConnections() {
        assertEquals(0, database.openConnections);
    }

    @Test
    void aViewReadsBesideTheOwner() {
        try (RemoteStorage server = storage()) {
            write(server, 1);
            assertCurrent(1);
            assertEquals("memory://test", server.location());
            assertEquals(List.of(), server.paths());
            assertEquals(Long.MAX_VALUE, server.usableBytes());
        }
        assertTrue(database.lease.contains("millis=0"), "the lease is released");
    }

    @Test
    void aViewShowsNoLaterValueAndNoUnfinishedSnapshot() {
        try (RemoteStorage server = storage();
                Storage view = storage().readOnlyView().orElseThrow()) {
            write(server, 1);
            view.open();
            write(server, 2);
            database.blobs.put("1/snapshot.2.5", new byte[1]);
            assertEquals(1, view.log().lastZxid());
            assertArrayEquals(new byte[] {1}, view.values().get("secret"));
            assertEquals(List.of(), view.snapshots().zxids());
        }
    }

    @Test
    void aNewCopyCountsOnlyAfterTheSwitchAndTheOldOneStaysUntilItIsDeleted() {
        try (RemoteStorage old = storage()) {
            write(old, 1);
            long copy;
            try (RemoteStorage staged = storage()) {
                staged.shareLease(old);
                copy = staged.stage();
                write(staged, 7);
            }
            assertCurrent(1);
            assertEquals(0, old.deleteSetAside());
            assertEquals(Optional.of(1L), old.switchTo(copy));
        }
        assertCurrent(7);
        try (RemoteStorage server = storage()) {
            server.open();
            assertTrue(storage().deleteSetAside() > 0);
            assertTrue(database.blobs.keySet().stream().allMatch(blob -> blob.startsWith("2/")));
            database.restart();
            write(server, 8);
        }
        assertCurrent(8);
    }

    @Test
    void anAbandonedCopyIsNotReused() {
        try (RemoteStorage abandoned = storage()) {
            assertEquals(2, abandoned.stage());
            write(abandoned, 5);
        }
        try (RemoteStorage next = storage()) {
            assertEquals(3, next.stage());
            next.open();
            assertNull(next.values().get("secret"));
            assertEquals(Optional.empty(), next.switchTo(3));
        }
    }

    @Test
    void markedDataIsRefusedButReadableUntilItIsReplaced() {
        try (RemoteStorage server = storage()) {
            write(server, 1);
        }
        database.lease = database.lease.replace("lost=false", "lost=true");
        try (Storage view = storage().readOnlyView().orElseThrow()) {
            assertThrows(CorruptStorageException.class, view::open);
        }
        try (RemoteStorage refused = storage()) {
            assertThrows(CorruptStorageException.class, refused::open);
            assertThrows(CorruptStorageException.class, refused::open);
            assertEquals(1, refused.archive().orElseThrow().segments().size());
        }
        try (RemoteStorage salvage = storage()) {
            long copy = salvage.stage();
            write(salvage, 9);
            assertEquals(Optional.of(1L), salvage.switchTo(copy));
        }
        assertCurrent(9);
    }

    @Test
    void dataWithOtherCodecsIsRefusedAndNotReportedAsDamage() {
        try (RemoteStorage plain = storage()) {
            write(plain, 1);
        }
        assertRefused(List.of("encrypted"), "was written with no codec");
        try (RemoteStorage staged = storage()) {
            staged.requireCodecs(List.of("zip", "encrypted"));
            long copy = staged.stage();
            write(staged, 2);
            assertEquals(Optional.of(1L), staged.switchTo(copy));
        }
        assertRefused(List.of(), "was written with zip+encrypted+");
        assertRefused(List.of("encrypted", "zip"), "was written with zip+encrypted+");
        try (RemoteStorage same = storage()) {
            same.requireCodecs(List.of("zip", "encrypted"));
            same.open();
            assertEquals(2, same.log().lastZxid());
        }
    }

    private void assertRefused(List<String> codecs, String text) {
        try (RemoteStorage other = storage()) {
            other.requireCodecs(codecs);
            try (Storage view = other.readOnlyView().orElseThrow()) {
                for (Storage storage : List.of(other, view, other.lockedView().orElseThrow())) {
                    StorageException refusal = assertThrows(StorageException.class, storage::open);
                    assertFalse(refusal.isDamage());
                    assertTrue(String.valueOf(refusal.getMessage()).contains(text), refusal.getMessage());
                }
            }
        }
    }

    @Override
    public ServerClock clock() {
        return ServerClock.system();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public ThreadFactory threads(String role) {
        return Thread::new;
    }

    @Override
    public Settings settings() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path dataDirectory() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path logDirectory() {
        throw new UnsupportedOperationException();
    }
}
