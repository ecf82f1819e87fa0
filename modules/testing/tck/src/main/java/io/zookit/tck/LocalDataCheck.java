package io.zookit.tck;

import static io.zookit.tck.RuleViolation.require;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Checks that a local storage keeps its data in its two directories, on which backups and the checks of free space rely. */
final class LocalDataCheck {
    static final String REMEDY = "Keep all data in the two directories, without absolute paths."
            + " For a database server, implement RemoteStorageProvider instead.";

    private static final int RANDOM_BYTES = 256 << 10;
    private static final String VALUE = "location";

    private final BiFunction<Path, Path, Storage> storages;

    /** @param storages creates an unopened storage for a data directory and a log directory */
    LocalDataCheck(BiFunction<Path, Path, Storage> storages) {
        this.storages = storages;
    }

    /**
     * Writes data below a directory, and looks for it in other places.
     *
     * @throws RuleViolation if the storage cannot open empty directories, or keeps data outside them
     */
    void run(Path parent) throws IOException {
        Path home = Files.createTempDirectory(parent, "location");
        Path first = home.resolve("first");
        try (Storage storage = newStorage(first)) {
            openEmpty(storage);
            write(storage);
        }
        try (Storage storage = newStorage(first)) {
            storage.open();
            assertTrue(hasAllData(storage), "a synced record, snapshot or value is lost after close() and open()");
        }
        try (Storage storage = newStorage(home.resolve("second"))) {
            openEmpty(storage);
        }
        long bytes = fileBytes(first);
        require(
                bytes >= 2L * RANDOM_BYTES,
                "the storage holds " + 2 * RANDOM_BYTES + " random bytes, but its directories have only " + bytes,
                REMEDY);
        try (Storage storage = newStorage(Files.move(first, home.resolve("moved")))) {
            storage.open();
            require(hasAllData(storage), "data is missing after the directories were moved", REMEDY);
        }
        DirectoryFixture.delete(home);
    }

    /** Returns the size of all files below a directory. */
    static long fileBytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private Storage newStorage(Path place) throws IOException {
        return storages.apply(
                Files.createDirectories(place.resolve("data")), Files.createDirectories(place.resolve("log")));
    }

    private static void openEmpty(Storage storage) {
        try {
            storage.open();
        } catch (StorageException failure) {
            throw new RuleViolation(
                    "open() has failed in empty directories: " + failure,
                    "Let open() create an empty storage in empty directories, whatever other directories contain.",
                    failure);
        }
        // A storage may create its own snapshot of the state before the first transaction.
        require(
                storage.log().lastZxid() == 0
                        && storage.snapshots().zxids().stream().allMatch(zxid -> zxid == 0)
                        && storage.values().get(VALUE) == null,
                "a storage in empty directories has the data of an earlier one",
                REMEDY);
    }

    private static void write(Storage storage) {
        storage.log().append(1, LogRecords.transaction(1, RANDOM_BYTES));
        storage.log().sync();
        try (SnapshotWriter writer = BlockEncodingWriter.of(storage.snapshots().write(1))) {
            ByteBuffer data = ByteBuffer.wrap(LogRecords.record(2, RANDOM_BYTES));
            writer.node("/", data, Acl.OPEN_UNSAFE, WrittenSnapshot.stat(new Random(1)));
            writer.end(1L);
        }
        storage.values().put(VALUE, new byte[] {1});
    }

    private static boolean hasAllData(Storage storage) {
        return storage.log().lastZxid() == 1
                && storage.snapshots().zxids().contains(1L)
                && storage.values().get(VALUE) != null;
    }
}
