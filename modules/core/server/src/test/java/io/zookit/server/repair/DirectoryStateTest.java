package io.zookit.server.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import io.zookit.storage.LostLog;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageResolver;
import io.zookit.storage.StorageSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
            myid                                                    |       | mapdb | New
            v/                                                      |       | mapdb | New
            owner=files                                             |       | files | New
            v/acceptedEpoch                                         |       | files | New
            v/m/value.committed v/log.00/                           |       | mapdb | New
            owner=mapdb v/snapshot.-2                               |       | mapdb | New
            owner=mapdb data.until-1/v/log.1                        |       | mapdb | New
            owner=mapdb v/log.00/keep/ data.until-1/v/m/log.#       |       | mapdb | New
            backup-1/log.1                                          |       | mapdb | New
            v/log.1                                                 |       | files | Live
            m/log.# v/snapshot.-2                                   |       | mapdb | Live
            v/m/log.# v/log.00/                                     |       | mapdb | Live
            owner=files v/m/log.#                                   |       | mapdb | Live
            owner=mapdb v/log.1 v/log.00/ v/m/lock                  |       | files | Live
            v/m/log.# m/value.snapshotFormat                        |       | mapdb | Live
            v/m/log.# repair-journal data.until-1/v/                |       | mapdb | Live
            v/m/dataLogDir ../log/v/m/log.#                         |       | mapdb | Live
            v/m/dataLogDir v/m/snapshot.#                           |       | mapdb | LogLost
            m/dataLogDir m/snapshot.#                               |       | mapdb | LogLost
            v/log.1 swap-journal                                    |       | files | InterruptedSwap
            repair-journal data.until-1/m/log.#                     |       | mapdb | InterruptedRepair
            repair-journal data.until-1/version-2.tmp/m/log.#       |       | mapdb | InterruptedRepair
            m/log.# v/log.1                                         |       | mapdb | LegacyPair
            v/log.1 v/value.givenTo                                 | files | files | LegacyPair
            v/m/log.# m/log.#                                       |       | mapdb | TWO_LAYOUTS
            m/value.committed ../log/v/m/log.#                      |       | mapdb | TWO_LAYOUTS
            v/m/log.# v/snapshot.1                                  |       | mapdb | SEVERAL_STORAGES
            v/m/log.# v/snapshot.1                                  | files | files | SEVERAL_STORAGES
            owner=mapdb m/log.# v/log.1                             |       | mapdb | SEVERAL_STORAGES
            v/m/log.#                                               | files | files | OTHER_STORAGE
            owner=files v/log.1                                     | mapdb | mapdb | OTHER_STORAGE
            owner=mapdb v/log.1 v/value.givenTo                     |       | mapdb | SOURCE_IN_PLACE
            owner=mapdb v/log.00/ data.until-1/v/log.1              |       | mapdb | SOURCE_SET_ASIDE
            owner=mapdb v/log.00/                                   |       | mapdb | MARKER_ONLY
            v/snapshot.-2                                           |       | mapdb | MARKER_ONLY
            v/log.00/                                               | files | files | MARKER_ONLY
            v/v/snapshot.1 v/log.00/ owner=mapdb                    |       | mapdb | Misplaced
            snapshot.0 log.1                                        |       | mapdb | Misplaced
            v/log.# v/value.committed v/m/                          |       | files | Misplaced
            v/m/snapshot.1 ../log/v/m/log.1                         |       | mapdb | Misplaced
            v/m/m/log.#                                             |       | mapdb | Misplaced
            v/v/m/log.#                                             |       | mapdb | Misplaced
            log.1                                                   |       | mapdb | New
            backup/v/snapshot.1                                     |       | mapdb | New
            v/log.1 v/v/snapshot.1 snapshot.#                       |       | files | Live
            """)
    void theFilesDetermineTheStorageAndTheState(String content, @Nullable String key, String storage, String expected)
            throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        for (String name : content.split(" ", -1)) {
            create(
                    data,
                    name.replace("v/", "version-2/").replace("m/", "mapdb-1/").replace("#", "0000000000000001"));
        }
        Config.Builder written = Config.builder().dataDir(data).set("dataLogDir", directory.resolve("log"));
        Config config = StorageResolver.resolve((key == null ? written : written.set("plugin.storage", key)).build());

        DirectoryState state = DirectoryState.read(config);
        assertEquals(storage, StorageSelection.name(config));
        assertEquals(
                expected,
                state instanceof DirectoryState.Refused refused
                        ? refused.reason().name()
                        : state.getClass().getSimpleName());
    }

    private void create(Path data, String name) throws IOException {
        Path path = data.resolve(name).normalize();
        if (name.startsWith("owner=")) {
            Files.write(data.resolve(StorageOwnership.FILE), List.of(name, name.replace("owner", "exclusive")));
        } else if (name.equals(RepairJournal.FILE)) {
            new RepairJournal("data.until-1", Map.of("unsynced", new byte[1])).write(data);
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
