package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.CrashContract;
import org.junit.jupiter.api.Tag;

/** Segments have no size limit, and truncations split them. */
@Tag("slow")
final class SplitCrashTest extends CrashContract {
    @Override
    protected Storage newStorage(DiskCalls disk) {
        return Storages.with(disk, new LogOptions(64, Long.MAX_VALUE, true, 1_000));
    }
}
