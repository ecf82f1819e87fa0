package io.zookit.storagehost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.StorageLocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockedStorageTest {
    @TempDir
    Path directory;

    private final MemoryProvider provider = new MemoryProvider("journal");

    @Test
    void aChangedLogDirectoryIsAConfigurationErrorAndNoDamage() throws IOException {
        Path data = directory.resolve("data");
        try (Storage storage = provider.storage(data, directory.resolve("log"))) {
            storage.open();
            assertTrue(StorageLocks.isHeld(List.of(data)));
        }
        assertFalse(StorageLocks.isHeld(List.of(data)));
        try (Storage storage = provider.storage(data, directory.resolve("typo"))) {
            assertEquals(
                    StorageException.class,
                    assertThrows(StorageException.class, storage::open).getClass());
            assertFalse(provider.bytes().isOpen(), "the plugin might create the directory");
        }
        assertFalse(Files.exists(directory.resolve("typo")));
    }

    @Test
    void anIoErrorWhileTheEngineOpensIsNoDamage() {
        provider.bytes().failOpening(new IOException("disk I/O error"));
        try (Storage storage = provider.storage(directory, directory)) {
            assertFalse(assertThrows(StorageException.class, storage::open).isDamage());
        }
    }

    @Test
    void damageThatAPurgeMeetsDoesNotPreventARestart() {
        ExpectedLog records = new ExpectedLog();
        try (Storage storage = provider.storage(directory, directory)) {
            storage.open();
            for (int zxid = 1; zxid <= 3; zxid++) {
                storage.log().roll();
                records.write(storage.log(), zxid, zxid, 5);
            }
            storage.log().purgeBefore(2);
            provider.bytes().failPurges(new ZipException("bad page"));
            storage.log().purgeBefore(3);
            assertThrows(CorruptStorageException.class, storage.inventory().orElseThrow()::reclaimSpace);
        }
        try (Storage storage = provider.storage(directory, directory)) {
            storage.open();
            records.assertReadableIn(storage.log(), 2);
        }
    }

    @Test
    void aSecondServerIsRefusedUntilTheFirstHasStopped() {
        MemoryProvider other = new MemoryProvider("journal");
        try (Storage first = provider.storage(directory, directory);
                Storage second = other.storage(directory, directory)) {
            first.open();
            String message = assertThrows(StorageException.class, second::open).getMessage();
            assertTrue(message.contains("is in use by another server"), message);
            assertFalse(other.bytes().isOpen());
        }
        assertFalse(provider.bytes().isOpen());
        try (Storage second = other.storage(directory, directory)) {
            second.open();
            assertTrue(other.bytes().isOpen());
        }
    }
}
