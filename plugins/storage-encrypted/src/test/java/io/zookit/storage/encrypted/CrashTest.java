package io.zookit.storage.encrypted;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.CrashContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted data survives a power failure or a full disk at every file operation. */
@Tag("slow")
class CrashTest extends CrashContract {
    private Path keys;

    @BeforeEach
    void writeKey(@TempDir Path directory) throws IOException {
        keys = Files.writeString(directory.resolve("keys"), Base64.getEncoder().encodeToString(new byte[32]));
    }

    @Override
    protected Storage newStorage(DiskCalls disk) {
        return SweptStorage.ENCRYPTED_MAPDB.on(disk, keys);
    }
}
