package io.zookit.integrity;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DamageTest {
    @Test
    void onlyTheTypeOfAFailureShowsDamage() {
        IOException deviceError = new IOException("Input/output error");

        assertTrue(new CorruptStorageException("cannot complete the record at offset 9").isDamage());
        assertTrue(new UnreadableStorageException("cannot read log.1", deviceError).isDamage());
        assertFalse(new StorageException("fsync of log.1 failed", deviceError).isDamage());
    }

    /** Reading a directory fails in the same call as a bad sector, but with another errno and text. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aFailedReadIsADeviceErrorWhateverItsText(@TempDir Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            IOException failedRead = assertThrows(IOException.class, () -> channel.read(ByteBuffer.allocate(1), 0));
            assertTrue(UnreadableStorageException.isDeviceError(failedRead));
            assertTrue(UnreadableStorageException.isDeviceError(new UncheckedIOException(failedRead)));
        }
        assertFalse(UnreadableStorageException.isDeviceError(
                assertThrows(IOException.class, () -> FileChannel.open(directory, StandardOpenOption.WRITE))));
        assertFalse(UnreadableStorageException.isDeviceError(
                assertThrows(IOException.class, () -> FileChannel.open(directory.resolve("absent")))));
        assertFalse(UnreadableStorageException.isDeviceError(new IOException("the database is locked")));
    }
}
