package io.zookit.tck;

import io.zookit.disk.UnfinishedFiles;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A fixture for a storage in a real directory, whose files can be corrupted. It is the intermediate step between
 * testing on a simulated disk and testing in a real server.
 */
public final class DirectoryFixture implements StorageFixture {
    private final Path directory;
    private final Function<Path, Storage> newStorage;
    private final Set<StorageCapability> capabilities;
    private Storage storage;

    /**
     * Opens a storage in a new directory.
     *
     * @param newStorage creates an unopened storage in a directory
     * @param capabilities {@link StorageCapability#DAMAGE} if records and snapshots appear verbatim in the files,
     *     otherwise none
     * @throws IOException if the directory cannot be created
     */
    public DirectoryFixture(Function<Path, Storage> newStorage, StorageCapability... capabilities) throws IOException {
        this.newStorage = newStorage;
        this.capabilities = Set.of(capabilities);
        directory = Files.createTempDirectory("zookit-storage");
        storage = open();
    }

    private Storage open() {
        Storage opened = newStorage.apply(directory);
        try {
            opened.open();
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
        return opened;
    }

    @Override
    public Set<StorageCapability> capabilities() {
        return capabilities;
    }

    @Override
    public Storage storage() {
        return storage;
    }

    @Override
    public Storage reopen() {
        storage.close();
        storage = open();
        return storage;
    }

    @Override
    public void damage(byte[] content) {
        for (Path file : files()) {
            try {
                byte[] bytes = Files.readAllBytes(file);
                int at = SimulatedFile.indexOf(bytes, content);
                if (at >= 0) {
                    bytes[at + content.length / 2] ^= 0x55;
                    Files.write(file, bytes);
                    return;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new AssertionError("the bytes to corrupt were not found in any file");
    }

    private List<Path> files() {
        try (Stream<Path> walk = Files.walk(directory)) {
            // A file that is being prepared holds no data yet and may disappear at any time.
            return walk.filter(Files::isRegularFile)
                    .filter(file -> !UnfinishedFiles.isOne(String.valueOf(file.getFileName())))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        storage.close();
        delete(directory);
    }

    static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
