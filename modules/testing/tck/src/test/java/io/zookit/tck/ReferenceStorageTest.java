package io.zookit.tck;

import org.junit.jupiter.api.Nested;

/** Verifies that the reference storage passes the contracts. */
class ReferenceStorageTest {
    @Nested
    class Log extends LogStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return ReferenceStorage.sound();
        }
    }

    @Nested
    class Snapshots extends SnapshotStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return ReferenceStorage.sound();
        }
    }

    @Nested
    class Values extends ValueStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return ReferenceStorage.sound();
        }
    }
}
