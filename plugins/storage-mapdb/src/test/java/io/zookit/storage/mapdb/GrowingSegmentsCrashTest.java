package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.CrashContract;
import org.junit.jupiter.api.Tag;

/** Segments that grow until the next snapshot, as they do by default. */
@Tag("slow")
final class GrowingSegmentsCrashTest extends CrashContract {
    @Override
    protected Storage newStorage(DiskCalls disk) {
        return Storages.with(disk, new LogOptions(Storages.SEGMENT_BYTES, Long.MAX_VALUE, true, 1_000));
    }
}
