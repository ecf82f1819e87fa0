package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.CrashContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class TableCrashTest extends CrashContract {
    @Override
    protected Storage newStorage(DiskCalls disk) {
        return Storages.with(disk, Storages.OPTIONS, SnapshotFormat.TABLE);
    }
}
