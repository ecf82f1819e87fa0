package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.server.DataDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server names the right directory for files that were moved too high or too deep, and starts once they are there. */
class MisplacedDataTest {
    private static final Pattern MOVE = Pattern.compile("in (\\S+) to ([^\\s,]+)");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "MAPDB, version-2/mapdb-1, version-2",
        "MAPDB, version-2/mapdb-1, ''",
        "MAPDB_SPLIT, version-2/mapdb-1, version-2/mapdb-1/mapdb-1",
        "MAPDB_SPLIT, version-2/mapdb-1, version-2/version-2/mapdb-1",
        "MAPDB, version-2, ''",
        "MAPDB_SPLIT, version-2, version-2/version-2",
        "FILES, version-2, ''",
        "FILES, version-2, version-2/version-2",
        "FILES, version-2, version-2/mapdb-1",
        "ENCRYPTED, encrypted+mapdb/mapdb-1, encrypted+mapdb",
        "ENCRYPTED, encrypted+mapdb/mapdb-1, encrypted+mapdb/encrypted+mapdb/mapdb-1"
    })
    void theErrorNamesTheMovesThatRestoreTheData(Layout layout, String right, String wrong) throws IOException {
        Znodes znodes = new Znodes();
        try (Server server = new Server(directory, layout)) {
            Files.createDirectories(server.dataDir.resolve(right));
            znodes.write(server.start(), 5);
            server.stop();
            if (layout != Layout.ENCRYPTED) {
                server.set("plugin.storage", null);
            }
            for (Path root : Stream.of("", layout.logDirectory)
                    .distinct()
                    .map(server.dataDir::resolve)
                    .toList()) {
                moveFiles(root.resolve(right), root.resolve(wrong));
            }

            String error =
                    assertThrows(DataDirectoryException.class, server::start).getMessage();

            for (String command : List.of("check-config", "verify", "salvage")) {
                ToolRun run = server.tool(command);
                assertNotEquals(0, run.exitCode(), run::toString);
                assertTrue(run.output().contains("wrong directory"), run::toString);
                assertFalse(run.output().contains("zkTool.sh salvage"), run::toString);
            }
            for (Matcher move = MOVE.matcher(error); move.find(); ) {
                assertTrue(move.group(2).endsWith(right), error);
                moveFiles(Path.of(move.group(1)), Path.of(move.group(2)));
            }
            assertEquals(5, Znodes.countOn(server.start()));
        }
    }

    @ParameterizedTest
    @CsvSource({"snapshot.20270104", "snapshot.db", "log.1"})
    void aStrayFileDoesNotStopAnEmptyServer(String name) throws IOException {
        try (Server server = new Server(directory, Layout.MAPDB_SPLIT)) {
            Files.createFile(Files.createDirectories(server.dataDir).resolve(name));

            new Znodes().write(server.start(), 5);

            assertEquals(5, Znodes.countOn(server));
        }
    }

    @ParameterizedTest
    @CsvSource({"snapshot.5, currentEpoch", "version-2/version-2/snapshot.5, notes.txt"})
    void aSnapshotWithoutALogIsMisplacedBesideAnEpochOrInAStorageFolder(String snapshot, String other)
            throws IOException {
        try (Server server = new Server(directory, Layout.FILES)) {
            Path file = server.dataDir.resolve(snapshot);
            Files.createFile(Files.createDirectories(file.getParent()).resolve(other));
            Files.createFile(file);

            String error =
                    assertThrows(DataDirectoryException.class, server::start).getMessage();

            assertTrue(error.contains("wrong directory"), error);
        }
    }

    /** Like an operator, leaves only the files of the server that are outside the storage. */
    private static void moveFiles(Path from, Path to) throws IOException {
        List<Path> files;
        try (Stream<Path> entries = Files.list(from)) {
            files = entries.filter(file -> Files.isRegularFile(file) && !file.endsWith("storage-owner"))
                    .toList();
        }
        Files.createDirectories(to);
        for (Path file : files) {
            Files.move(file, to.resolve(file.getFileName()));
        }
    }
}
