package io.zookit.storage.files;

import io.zookit.tck.DirectoryFixture;
import io.zookit.tck.SnapshotStoreContract;
import io.zookit.tck.StorageFixture;

final class SnapshotSnappyTest extends SnapshotStoreContract {
    @Override
    protected StorageFixture newStorage() throws Exception {
        return new DirectoryFixture(directory -> Storages.inDirectory(directory, SnapshotFiles.SNAPPY));
    }
}
