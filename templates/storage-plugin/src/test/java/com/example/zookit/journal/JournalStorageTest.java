package com.example.zookit.journal;

import io.zookit.spi.storage.ByteStorageProvider;
import io.zookit.tck.ByteStorageContract;

/** Checks each method, and then the log, snapshots, values and history that the server builds on them. */
final class JournalStorageTest extends ByteStorageContract {
    @Override
    protected ByteStorageProvider provider() {
        return new JournalStorageProvider();
    }
}
