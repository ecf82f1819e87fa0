package io.zookit.storage.files;

import io.zookit.tck.DirectoryFixture;
import io.zookit.tck.SnapshotStoreContract;
import io.zookit.tck.StorageFixture;

/** The contract with compressed snapshots. It cannot locate their bytes, so other tests corrupt them. */
final class SnapshotPackedTest extends SnapshotStoreContract {
    @Override
    protected StorageFixture newStorage() throws Exception {
        return new DirectoryFixture(directory -> Storages.inDirectory(directory, SnapshotFiles.GZIP));
    }
}
