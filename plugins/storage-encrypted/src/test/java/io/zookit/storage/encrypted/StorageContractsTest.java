package io.zookit.storage.encrypted;

import io.zookit.tck.LogStoreContract;
import io.zookit.tck.SnapshotStoreContract;
import io.zookit.tck.StorageArchiveContract;
import io.zookit.tck.StorageFixture;
import io.zookit.tck.ValueStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the storage contracts through the codec, on both standard storages. */
@Tag("slow")
class StorageContractsTest {
    @TempDir
    Path directory;

    @Nested
    class LogStoreOnMapdb extends LogStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return KeyFile.fixture(directory, "mapdb");
        }
    }

    @Nested
    class LogStoreOnFiles extends LogStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return KeyFile.fixture(directory, "files");
        }
    }

    @Nested
    class SnapshotStoreOnMapdb extends SnapshotStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return KeyFile.fixture(directory, "mapdb");
        }
    }

    @Nested
    class SnapshotStoreOnFiles extends SnapshotStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return KeyFile.fixture(directory, "files");
        }
    }

    @Nested
    class ValueStoreOnMapdb extends ValueStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return KeyFile.fixture(directory, "mapdb");
        }
    }

    @Nested
    class ValueStoreOnFiles extends ValueStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return KeyFile.fixture(directory, "files");
        }
    }

    @Nested
    class StorageArchiveOnMapdb extends StorageArchiveContract {
        @Override
        protected StorageFixture newStorage() {
            return KeyFile.fixture(directory, "mapdb");
        }
    }

    @Nested
    class StorageArchiveOnFiles extends StorageArchiveContract {
        @Override
        protected StorageFixture newStorage() {
            return KeyFile.fixture(directory, "files");
        }
    }
}
