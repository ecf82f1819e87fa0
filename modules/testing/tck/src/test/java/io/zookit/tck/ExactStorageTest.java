package io.zookit.tck;

import org.junit.jupiter.api.Nested;

/** Verifies that the reference storage passes the contracts. */
class ExactStorageTest {
    @Nested
    class Log extends LogStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return ExactStorage.sound();
        }
    }

    @Nested
    class Snapshots extends SnapshotStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return ExactStorage.sound();
        }
    }

    @Nested
    class Values extends ValueStoreContract {
        @Override
        protected StorageFixture newStorage() {
            return ExactStorage.sound();
        }
    }
}
