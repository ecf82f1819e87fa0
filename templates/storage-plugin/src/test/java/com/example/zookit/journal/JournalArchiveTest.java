package com.example.zookit.journal;

import io.zookit.tck.StorageArchiveContract;
import io.zookit.tck.StorageFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Checks the archive through which history queries read the storage. */
final class JournalArchiveTest extends StorageArchiveContract {
    @TempDir
    Path directory;

    @Override
    protected StorageFixture newStorage() {
        return new JournalFixture(directory);
    }
}
