package io.zookit.tck;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.Storage;
import org.junit.jupiter.api.Tag;

/** The server's formats for a byte storage survive a power failure or a full disk at every file operation. */
@Tag("slow")
class FramedStorageCrashTest extends CrashContract {
    @Override
    protected Storage newStorage(DiskCalls disk) {
        return DiskByteStorage.framed(disk);
    }
}
