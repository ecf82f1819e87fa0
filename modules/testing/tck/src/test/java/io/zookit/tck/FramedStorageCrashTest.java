package io.zookit.tck;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.Storage;

/** The server's formats for a byte storage survive a power failure or a full disk at every file operation. */
class FramedStorageCrashTest extends CrashContract {
    @Override
    protected Storage newStorage(DiskCalls disk) {
        return DiskByteStorage.framed(disk);
    }
}
