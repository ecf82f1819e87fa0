package io.zookit.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.storagehost.LostLog;
import io.zookit.storagehost.ReplacementJournal;
import io.zookit.storagehost.StorageOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryStateTest {
    @TempDir
    Path directory;

    /** The columns are the content of dataDir, plugin.storage, the selected storage and the state. v is version-2, m is mapdb-1, and # is a zxid as mapdb writes it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            myid                                                    |       | mapdb | NEW
            v/                                                      |       | mapdb | NEW
            owner=files                                             |       | files | NEW
            v/acceptedEpoch                                         |       | files | NEW
            v/m/value.committed v/log.00/                           |       | mapdb | NEW
            owner=mapdb v/snapshot.-2                               |       | mapdb | NEW
            owner=mapdb data.until-1/v/log.1                        |       | mapdb | NEW
            owner=mapdb v/log.00/keep/ data.until-1/v/m/log.#       |       | mapdb | NEW
            backup-1/log.1                                          |       | mapdb | NEW
            v/log.1                                                 |       | files | LIVE
            m/log.# v/snapshot.-2                                   |       | mapdb | LIVE
            v/m/log.# v/log.00/                                     |       | mapdb | LIVE
            owner=files v/m/log.#                                   |       | mapdb | LIVE
            owner=mapdb v/log.1 v/log.00/ v/m/lock                  |       | files | LIVE
            v/m/log.# m/value.snapshotFormat                        |       | mapdb | LIVE
            v/m/log.# repair-journal data.until-1/v/                |       | mapdb | LIVE
            v/m/dataLogDir ../log/v/m/log.#                         |       | mapdb | LIVE
            v/m/dataLogDir v/m/snapshot.#                           |       | mapdb | LOG_LOST
            m/dataLogDir m/snapshot.#                               |       | mapdb | LOG_LOST
            v/log.1 swap-journal                                    |       | files | INTERRUPTED_COMMAND
            repair-journal data.until-1/m/log.#                     |       | mapdb | INTERRUPTED_REPAIR
            repair-journal data.until-1/version-2.tmp/m/log.#       |       | mapdb | INTERRUPTED_REPAIR
            m/log.# v/log.1                                         |       | mapdb | LEGACY_PAIR
            v/log.1 v/value.givenTo                                 | files | files | LEGACY_PAIR
            v/m/log.# m/log.#                                       |       | mapdb | MISPLACED
            m/value.committed ../log/v/m/log.#                      |       | mapdb | MISPLACED
            v/m/log.# v/snapshot.1                                  |       | mapdb | SEVERAL_STORAGES
            v/m/log.# v/snapshot.1                                  | files | files | SEVERAL_STORAGES
            owner=mapdb m/log.# v/log.1                             |       | mapdb | SEVERAL_STORAGES
            v/m/log.#                                               | files | files | OTHER_STORAGE
            owner=files v/log.1                                     | mapdb | mapdb | OTHER_STORAGE
            owner=mapdb v/log.1 v/value.givenTo                     |       | mapdb | OTHER_STORAGE
            owner=mapdb v/log.00/ data.until-1/v/log.1              |       | mapdb | SOURCE_SET_ASIDE
            owner=mapdb v/log.00/                                   |       | mapdb | MARKER_ONLY
            v/snapshot.-2                                           |       | mapdb | MARKER_ONLY
            v/log.00/                                               | files | files | MARKER_ONLY
            v/v/snapshot.1 v/log.00/ owner=mapdb                    |       | mapdb | MISPLACED
            snapshot.0 log.1                                        |       | mapdb | MISPLACED
            v/log.# v/value.committed v/m/                          |       | mapdb | MISPLACED
            v/value.layout                                          |       | mapdb | NEW
            v/value.layout v/snapshot.-2 data.until-1/v/log.#       |       | mapdb | NEW
            v/snapshot.# ../log/v/log.#                             |       | mapdb | LIVE
            owner=files v/log.#                                     |       | mapdb | LIVE
            v/log.# m/value.committed                               |       | mapdb | LIVE
            v/value.layout m/log.#                                  |       | mapdb | LIVE
            v/value.layout v/m/log.#                                |       | mapdb | LIVE
            owner=mapdb v/value.layout v/log.1                      |       | files | LIVE
            v/value.layout v/log.1000000000000001                   |       | mapdb | LIVE
            v/snapshot.1000000000000001.gz                          |       | files | LIVE
            v/value.layout v/dataLogDir v/snapshot.#                |       | mapdb | LOG_LOST
            v/log.# v/m/log.#                                       |       | mapdb | MISPLACED
            v/log.# m/log.#                                         |       | mapdb | MISPLACED
            v/log.# v/snapshot.1                                    |       | mapdb | SEVERAL_STORAGES
            v/log.#                                                 | files | files | OTHER_STORAGE
            v/m/snapshot.1 ../log/v/m/log.1                         |       | mapdb | MISPLACED
            v/m/m/log.#                                             |       | mapdb | MISPLACED
            v/v/m/log.#                                             |       | mapdb | MISPLACED
            log.1                                                   |       | mapdb | NEW
            backup/v/snapshot.1                                     |       | mapdb | NEW
            v/log.1 v/v/snapshot.1 snapshot.#                       |       | files | LIVE
            """)
    void theFilesDetermineTheStorageAndTheState(
            String content, @Nullable String key, String storage, DirectoryState expected) throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        for (String name : content.split(" ", -1)) {
            create(
                    data,
                    name.replace("v/", "version-2/").replace("m/", "mapdb-1/").replace("#", "0000000000000001"));
        }
        Config.Builder written = Config.builder().dataDir(data).set("dataLogDir", directory.resolve("log"));
        DataDirectory found = new DataDirectory(
                        (key == null ? written : written.set("plugin.storage", key)).build(), PluginSource.instances())
                .resolved();

        assertEquals(storage, found.storage());
        assertEquals(expected, found.state());
    }

    private void create(Path data, String name) throws IOException {
        Path path = data.resolve(name).normalize();
        if (name.startsWith("owner=")) {
            Files.write(data.resolve(StorageOwnership.FILE), List.of(name, name.replace("owner", "exclusive")));
        } else if (name.equals(ReplacementJournal.REPAIR_FILE)) {
            Files.writeString(path, "zookit-repair-1\ndata.until-1\nunsynced 00\n");
        } else if (name.equals(ReplacementJournal.COMMAND_FILE)) {
            Files.writeString(path, "zookit-swap-1\nsalvage\ndata.until-1\n2\n0\n");
        } else if (name.endsWith("/")) {
            Files.createDirectories(path);
        } else {
            Files.createDirectories(path.getParent());
            Files.writeString(
                    path,
                    name.endsWith(LostLog.MARKER) ? directory.resolve("log").toString() : "");
        }
    }
}
