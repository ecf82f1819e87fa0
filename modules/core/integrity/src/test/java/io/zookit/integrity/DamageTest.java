package io.zookit.integrity;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class DamageTest {
    @Test
    void onlyTheTypeOfAFailureShowsDamage() {
        IOException deviceError = new IOException("Input/output error");

        assertTrue(Damage.isShownBy(new CorruptStorageException("cannot complete the record at offset 9")));
        assertTrue(Damage.isShownBy(new UnreadableStorageException("cannot read log.1", deviceError)));
        assertFalse(Damage.isShownBy(new StorageException("fsync of log.1 failed", deviceError)));
    }
}
