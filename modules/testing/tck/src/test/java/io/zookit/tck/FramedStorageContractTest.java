package io.zookit.tck;

import io.zookit.disk.RealDisk;
import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import org.junit.jupiter.api.Tag;

/** The server's formats for a byte storage fulfill the storage contracts. */
@Tag("slow")
class FramedStorageContractTest extends ByteStorageContract {
    @Override
    protected ByteStorageProvider provider() {
        return new ByteStorageProvider() {
            @Override
            public String id() {
                return "simulated";
            }

            @Override
            public ByteStorage byteStorage(PluginContext context) {
                return new DiskByteStorage(new RealDisk(false));
            }
        };
    }
}
