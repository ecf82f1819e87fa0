package io.zookit.storage.files;

import io.zookit.spi.storage.StorageProvider;
import io.zookit.tck.StorageFilesContract;
import org.junit.jupiter.api.Tag;

/** The files of the machine, as a server has them: locked, and whole after a loss of power. */
@Tag("slow")
class StorageFilesTest extends StorageFilesContract {
    @Override
    protected StorageProvider provider() {
        return new FilesStorageProvider();
    }
}
