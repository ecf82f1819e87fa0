package com.example.zookit.sqlite;

import io.zookit.spi.storage.StorageProvider;
import io.zookit.tck.StorageFilesContract;

final class SqliteFilesTest extends StorageFilesContract {
    protected StorageProvider provider() { return new SqliteStorageProvider(); }

    /** The simulated power failure cannot see SQLite's syncs. */
    protected boolean syncsInNativeCode() { return true; }
}
