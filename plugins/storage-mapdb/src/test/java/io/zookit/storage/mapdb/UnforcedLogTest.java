package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.UnforcedLogContract;

final class UnforcedLogTest extends UnforcedLogContract {
    private static final LogOptions UNFORCED = new LogOptions(16 * 1024, 16 * 1024, false, 1_000);

    @Override
    protected Storage newStorage(DiskCalls disk) {
        return Storages.with(disk, UNFORCED);
    }
}
