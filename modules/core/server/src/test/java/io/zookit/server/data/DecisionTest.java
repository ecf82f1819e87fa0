package io.zookit.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.storagehost.StoredExtent;
import io.zookit.storagehost.layout.DirectoryFacts;
import io.zookit.storagehost.layout.DirectoryScanner;
import io.zookit.storagehost.layout.Refusal;
import io.zookit.storagehost.layout.ReplacementJournal;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionTest {
    @TempDir
    Path directory;

    /** The columns are the content of dataDir, plugin.storage, the selected storage and the decision. v is version-2, m is mapdb-1, and # is a zxid as mapdb writes it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            myid                                                    |       | mapdb | NONE
            v/                                                      |       | mapdb | NONE
            owner=files                                             |       | files | NONE
            v/acceptedEpoch                                         |       | files | NONE
            v/m/value.committed v/log.00/                           |       | mapdb | NONE
            owner=mapdb v/snapshot.-2                               |       | mapdb | NONE
            owner=mapdb data.until-1/v/log.1                        |       | mapdb | NONE
            owner=mapdb v/log.00/keep/ data.until-1/v/m/log.#       |       | mapdb | NONE
            backup-1/log.1                                          |       | mapdb | NONE
            v/log.1                                                 |       | files | DATA
            m/log.# v/snapshot.-2                                   |       | mapdb | DATA
            v/m/log.# v/log.00/                                     |       | mapdb | DATA
            owner=files v/m/log.#                                   |       | mapdb | DATA
            owner=mapdb v/log.1 v/log.00/ v/m/lock                  |       | files | DATA
            v/m/log.# m/value.snapshotFormat                        |       | mapdb | DATA
            v/m/log.# repair-journal data.until-1/v/                |       | mapdb | DATA
            v/m/dataLogDir ../log/v/m/log.#                         |       | mapdb | DATA
            v/m/dataLogDir v/m/snapshot.#                           |       | mapdb | LOST_LOG
            m/dataLogDir m/snapshot.#                               |       | mapdb | LOST_LOG
            v/log.1 swap-journal                                    |       | files | InterruptedCommand
            repair-journal data.until-1/m/log.#                     |       | mapdb | ContinueRepair
            repair-journal data.until-1/version-2.tmp/m/log.#       |       | mapdb | ContinueRepair
            m/log.# v/log.1                                         |       | mapdb | Compare
            v/log.1 v/value.givenTo                                 | files | files | Compare
            v/m/log.# m/log.#                                       |       | mapdb | TwoLayouts
            m/value.committed ../log/v/m/log.#                      |       | mapdb | TwoLayouts
            v/m/log.# v/snapshot.1                                  |       | mapdb | SeveralStorages
            v/m/log.# v/snapshot.1                                  | files | files | SeveralStorages
            owner=mapdb m/log.# v/log.1                             |       | mapdb | SeveralStorages
            v/m/log.#                                               | files | files | OtherStorage
            owner=files v/log.1                                     | mapdb | mapdb | OtherStorage
            owner=mapdb v/log.1 v/value.givenTo                     |       | mapdb | OtherStorage
            owner=mapdb v/log.00/ data.until-1/v/log.1              |       | mapdb | SourceSetAside
            owner=mapdb v/log.00/                                   |       | mapdb | MarkerOnly
            v/snapshot.-2                                           |       | mapdb | MarkerOnly
            v/log.00/                                               | files | files | MarkerOnly
            v/v/snapshot.1 v/log.00/ owner=mapdb                    |       | mapdb | WrongDirectory
            snapshot.0 log.1                                        |       | mapdb | WrongDirectory
            v/log.# v/value.committed v/m/                          |       | mapdb | WrongDirectory
            v/value.layout                                          |       | mapdb | NONE
            v/value.layout v/snapshot.-2 data.until-1/v/log.#       |       | mapdb | NONE
            v/snapshot.# ../log/v/log.#                             |       | mapdb | DATA
            owner=files v/log.#                                     |       | mapdb | DATA
            v/log.# m/value.committed                               |       | mapdb | DATA
            v/value.layout m/log.#                                  |       | mapdb | DATA
            v/value.layout v/m/log.#                                |       | mapdb | DATA
            owner=mapdb v/value.layout v/log.1                      |       | files | DATA
            v/value.layout v/log.1000000000000001                   |       | mapdb | DATA
            v/snapshot.1000000000000001.gz                          |       | files | DATA
            v/value.layout v/dataLogDir v/snapshot.#                |       | mapdb | LOST_LOG
            v/log.# v/m/log.#                                       |       | mapdb | TwoLayouts
            v/log.# m/log.#                                         |       | mapdb | TwoLayouts
            v/log.# v/snapshot.1                                    |       | mapdb | SeveralStorages
            v/log.#                                                 | files | files | OtherStorage
            v/m/snapshot.1 ../log/v/m/log.1                         |       | mapdb | WrongDirectory
            v/m/m/log.#                                             |       | mapdb | WrongDirectory
            v/v/m/log.#                                             |       | mapdb | WrongDirectory
            log.1                                                   |       | mapdb | NONE
            backup/v/snapshot.1                                     |       | mapdb | NONE
            v/snapshot.0000000000000000                             |       | mapdb | PlaceholderOnly
            v/log.1 v/v/snapshot.1 snapshot.#                       |       | files | DATA
            """)
    void theFilesDetermineTheStorageAndTheDecision(
            String content, @Nullable String key, String storage, String expected) throws IOException {
        DataDirectory found = directoryWith(content, key);

        assertEquals(storage, found.storage());
        assertEquals(expected, nameOf(found.decision()));
    }

    /** The columns are the content of dataDir, the decision on a read-only volume, and the decision if ZooKeeper's log is lost. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            v/log.1 swap-journal                | InterruptedCommand | InterruptedCommand
            snapshot.0 log.1                    | WrongDirectory     | WrongDirectory
            repair-journal data.until-1/m/log.# | NotWritable        | ContinueRepair
            v/snapshot.-2                       | NotWritable        | MarkerOnly
            v/log.# v/snapshot.1                | NotWritable        | SeveralStorages
            m/log.# v/log.1                     | NotWritable        | ApacheLogLost
            v/snapshot.1                        | NotWritable        | ApacheLogLost
            """)
    void theFirstRuleThatAppliesTakesPrecedence(String content, String ifReadOnly, String ifLogIsLost)
            throws IOException {
        DataDirectory found = directoryWith(content, null);
        DirectoryFacts facts = new DirectoryScanner(found.config()).inspect(found.scan());
        Optional<Refusal> lostLog = Optional.of(new Refusal.ApacheLogLost(directory, true));

        assertEquals(ifReadOnly, nameOf(Decision.of(facts, Optional.of(new Refusal.NotWritable(directory)), lostLog)));
        assertEquals(ifLogIsLost, nameOf(Decision.of(facts, Optional.empty(), lostLog)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            myid                                     |
            data.until-1/v/log.1 v/snapshot.-2       |
            v/log.1                                  | LocalData
            swap-journal unfinished.rebuild/v/log.#  | InterruptedCommand
            """)
    void aServerOnADatabaseRefusesLocalDataAndAnInterruptedConversion(String content, @Nullable String cause)
            throws IOException {
        DataDirectory found = directoryWith(content, "database");
        DirectoryFacts facts = new DirectoryScanner(found.config()).inspect(found.scan());

        assertEquals(
                Optional.ofNullable(cause),
                Decision.ofRemote(facts, Optional.of(new Refusal.NotMounted(directory, true)))
                        .map(refusal -> refusal.getClass().getSimpleName()));
    }

    @Test
    void aStorageThatCannotBeOpenedIsComparedByItsFileNames() throws IOException {
        Config config = directoryWith("v/snapshot.6", "memory").config();
        DataDirectory found = new DataDirectory(config, PluginSource.instances());
        StorageComparison comparison = new StorageComparison(
                found,
                new DirectoryScanner(config).inspect(found.scan()),
                cause -> new IllegalStateException(new DirectoryMessages(found).describe(cause)));

        comparison.requireNoneNewer(new StoredExtent(6, 0, 0, false), "here", Optional.empty());
        String message = assertThrows(
                        IllegalStateException.class,
                        () -> comparison.requireNoneNewer(new StoredExtent(5, 0, 0, false), "here", Optional.empty()))
                .getMessage();
        assertTrue(
                message.contains(
                        "(0x6, epoch 0) contains a newer version of the data in here (0x5, epoch 0). To use the newer data: plugin.storage=files."),
                message);
    }

    private DataDirectory directoryWith(String content, @Nullable String key) throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        for (String name : content.split(" ", -1)) {
            create(
                    data,
                    name.replace("v/", "version-2/").replace("m/", "mapdb-1/").replace("#", "0000000000000001"));
        }
        Config.Builder written = Config.builder().dataDir(data).set("dataLogDir", directory.resolve("log"));
        return new DataDirectory(
                        (key == null ? written : written.set("plugin.storage", key)).build(), PluginSource.instances())
                .resolved();
    }

    private static String nameOf(Decision decision) {
        return switch (decision) {
            case Decision.Start(var content) -> content.name();
            case Decision.Refuse(var cause) -> cause.getClass().getSimpleName();
            case Decision.ContinueRepair _, Decision.Compare _ ->
                decision.getClass().getSimpleName();
        };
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
                    path, name.endsWith("dataLogDir") ? directory.resolve("log").toString() : "");
        }
    }
}
