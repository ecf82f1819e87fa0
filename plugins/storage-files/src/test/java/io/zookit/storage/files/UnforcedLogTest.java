package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.UnforcedLogContract;

final class UnforcedLogTest extends UnforcedLogContract {
    private static final LogOptions UNFORCED = new LogOptions(8 * 1024, Long.MAX_VALUE, false, 1_000);

    @Override
    protected Storage newStorage(DiskCalls disk) {
        return new FilesStorage(disk, Storages.DATA, Storages.LOG, UNFORCED, "", ServerClock.system());
    }
}
