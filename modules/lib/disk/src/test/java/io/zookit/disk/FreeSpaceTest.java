package io.zookit.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreeSpaceTest {
    private final DiskCalls real = new RealDisk(false);
    private final DiskCalls twoVolumes = (DiskCalls) Proxy.newProxyInstance(
            DiskCalls.class.getClassLoader(),
            new Class<?>[] {DiskCalls.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "isSameVolume" -> false;
                case "usableBytes" -> ((Path) arguments[0]).endsWith("log") ? 20L : 900L;
                default -> MethodHandles.lookup().unreflect(method).bindTo(real).invokeWithArguments(arguments);
            });

    @TempDir
    Path root;

    private Storage locked(DiskCalls disk) {
        StorageDirectories directories = new StorageDirectories(disk, root.resolve("data"), root.resolve("log"));
        directories.lock();
        return new StorageOnDisk(directories) {
            @Override
            protected Parts openFiles(StorageDirectories locked, List<String> repairs) {
                throw new AssertionError("no files are needed");
            }
        };
    }

    @Test
    void onlyAnExistingDirectoryHasFreeSpace() throws IOException {
        long usable = real.usableBytes(root);

        assertTrue(usable > 0 && usable <= Files.getFileStore(root).getTotalSpace());
        assertThrows(NoSuchFileException.class, () -> real.usableBytes(root.resolve("missing")));
    }

    @Test
    void twoDirectoriesOnOneVolumeShareItsSpace() {
        try (Storage storage = locked(real)) {
            assertTrue(storage.freeSpace().isShared());
        }
    }

    @Test
    void eachVolumeIsReportedThroughAWrapper() {
        try (Storage storage = locked(twoVolumes)) {
            ForwardingStorage wrapper = () -> storage;
            assertEquals(FreeSpace.separate(900, 20), wrapper.freeSpace());
            assertEquals(20, wrapper.usableBytes());
        }
    }

    @Test
    void theQuotaOfAWrapperApplies() {
        record Quota(Storage wrapped, long usableBytes) implements ForwardingStorage {}
        try (Storage storage = new Quota(locked(twoVolumes), 5)) {
            assertEquals(FreeSpace.shared(5), storage.freeSpace());
        }
    }
}
