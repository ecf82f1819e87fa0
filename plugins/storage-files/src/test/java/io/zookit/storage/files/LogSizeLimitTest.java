package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.PluginUnderTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSizeLimitTest {
    @TempDir
    Path directory = Path.of("");

    private Storage open(String limitKilobytes) {
        Map<String, String> settings = Map.of("preAllocSize", "64", "txnLogSizeLimitInKb", limitKilobytes);
        Storage storage = PluginUnderTest.create(new FilesStorageProvider(), settings, directory, directory);
        storage.open();
        return storage;
    }

    /** Writes seven records of 400 bytes, and returns the names of the log files. */
    private List<String> write(String limitKilobytes) throws IOException {
        try (Storage storage = open(limitKilobytes)) {
            for (long zxid = 1; zxid <= 7; zxid++) {
                storage.log()
                        .append(zxid, ByteBuffer.allocate(400).putLong(12, zxid).array());
                storage.log().sync();
            }
        }
        try (Stream<Path> files = Files.list(directory.resolve(FilesStorage.DIRECTORY))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("log."))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void aNewFileStartsWhenTheEntriesExceedTheLimit() throws IOException {
        assertEquals(List.of("log.1", "log.4", "log.7"), write("1"));
        try (Storage storage = open("1")) {
            assertEquals(1, storage.log().unbrokenFrom());
            assertEquals(7, storage.log().lastZxid());
        }
    }

    @Test
    void zeroDisablesTheLimit() throws IOException {
        assertEquals(List.of("log.1"), write("0"));
    }

    @Test
    void restartsWithoutASnapshotAddNoFourthFile() throws IOException {
        for (long zxid = 1; zxid <= 6; zxid++) {
            try (Storage storage = open("0")) {
                storage.log()
                        .append(zxid, ByteBuffer.allocate(400).putLong(12, zxid).array());
                storage.log().sync();
                assertEquals(Math.min(3, zxid), storage.log().filesNeededAfter(0));
            }
        }
        // The files of mapdb are not a part of this log.
        Files.createFile(directory.resolve(FilesStorage.DIRECTORY).resolve("log.0000000000000009"));
        try (Storage storage = open("0");
                LogReader reader = storage.log().read(0)) {
            for (long zxid = 1; zxid <= 6; zxid++) {
                assertTrue(reader.next());
                assertEquals(zxid, reader.zxid());
            }
            assertEquals(List.of(), storage.repairs());
            assertEquals(1, storage.log().unbrokenFrom());
            assertEquals(2, storage.log().filesNeededAfter(1));
            assertEquals(1, storage.log().filesNeededAfter(2));
        }
    }
}
