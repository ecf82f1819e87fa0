package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.CrashContract;
import org.junit.jupiter.api.Tag;

/** The snapshot format and the growing segments of a new directory. */
@Tag("slow")
final class TableCrashTest extends CrashContract {
    @Override
    protected Storage newStorage(DiskCalls disk) {
        return Storages.with(
                disk, new LogOptions(Storages.SEGMENT_BYTES, Long.MAX_VALUE, true, 1_000), SnapshotFormat.TABLE);
    }
}
