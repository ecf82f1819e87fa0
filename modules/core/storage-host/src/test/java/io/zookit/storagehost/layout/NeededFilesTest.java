package io.zookit.storagehost.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.model.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeededFilesTest {
    private static final long MINUTE = 60_000;
    private static final long START = 1_000_000 * MINUTE;
    private static final List<String> NAMES = List.of(
            "log.1", "log.8", "log.20", "snapshot.7", "snapshot.10", "value.membership", "acceptedEpoch", "notes");

    @TempDir
    Path directory;

    private Path folder;

    private NeededFiles start(String storage, String path) throws IOException {
        folder = Files.createDirectories(directory.resolve(path));
        for (String name : NAMES) {
            Files.setLastModifiedTime(Files.createFile(folder.resolve(name)), FileTime.fromMillis(0));
        }
        Files.setLastModifiedTime(folder, FileTime.fromMillis(0));
        NeededFiles files = new NeededFiles(Config.of(Map.of(
                "dataDir", directory.toString(), "clientPort", "0", "plugin.storage", storage, "snapCount", "100")));
        files.renewIfDue(0, START);
        return files;
    }

    private long time(String name) {
        return folder.resolve(name).toFile().lastModified();
    }

    private boolean renews(NeededFiles files, long zxid, int minutes) {
        long before = time("snapshot.10");
        files.renewIfDue(zxid, START + minutes * MINUTE);
        return time("snapshot.10") > before;
    }

    @ParameterizedTest
    @CsvSource({"files,version-2", "mapdb,mapdb-1", "mapdb,version-2/mapdb-1", "encrypted+mapdb,encrypted+mapdb/mapdb-1"
    })
    void startupRenewsOnlyWhatARestartNeedsAndTheLogLast(String storage, String path) throws IOException {
        start(storage, path);
        assertEquals(
                List.of("value.membership", "acceptedEpoch", "snapshot.10", "log.8", "log.20"),
                NAMES.stream()
                        .filter(name -> time(name) > START - MINUTE)
                        .sorted(Comparator.comparing(this::time))
                        .toList());
        assertTrue(time(".") > START - MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"files,version-2,60", "mapdb,version-2/mapdb-1,5"})
    void onlyTheOtherTimesFollowANewSnapshot(String storage, String path, int minutes) throws IOException {
        NeededFiles files = start(storage, path);
        assertFalse(renews(files, 50, minutes));

        write("snapshot.21", minutes + 1);
        assertFalse(renews(files, 51, minutes + 2));
        assertEquals(START + (minutes + 1) * MINUTE, time("snapshot.21"));
        assertTrue(
                time("value.membership") > START + minutes * MINUTE && time("value.membership") < time("snapshot.21"));
    }

    @Test
    void anEpochWithoutWritesRenewsThemOnce() throws IOException {
        NeededFiles files = start("files", "version-2");
        write("currentEpoch", 1);

        assertEquals(List.of(true, false), List.of(renews(files, 0, 2), renews(files, Zxid.of(1, 1), 3)));
        assertTrue(time("acceptedEpoch") > time("currentEpoch"));
    }

    @Test
    void withFilesASnapshotThatWasWrittenBeforeARenewalBecomesTheNewest() throws IOException {
        NeededFiles files = start("files", "version-2");
        write("snapshot.21", -1);
        files.renewIfDue(0, START + MINUTE);
        assertTrue(time("snapshot.21") > time("snapshot.10"));
    }

    private void write(String name, int minutes) throws IOException {
        Files.setLastModifiedTime(
                Files.createFile(folder.resolve(name)), FileTime.fromMillis(START + minutes * MINUTE));
    }

    @Test
    void aBusyMapdbServerRenewsThemEveryTenMinutes() throws IOException {
        NeededFiles files = start("mapdb", "version-2/mapdb-1");
        assertEquals(
                List.of(false, true, false),
                List.of(renews(files, 499, 9), renews(files, 500, 10), renews(files, 549, 30)));
    }

    @Test
    void aServerWithFewWritesRenewsThemEveryHalfHour() throws IOException {
        NeededFiles files = start("mapdb", "version-2/mapdb-1");
        assertEquals(List.of(false, true), List.of(renews(files, 1, 29), renews(files, 2, 30)));
    }

    @Test
    void anIdleServerChangesNothingUnderABackup() throws IOException {
        NeededFiles files = start("mapdb", "version-2/mapdb-1");

        assertEquals(
                List.of(false, false, true),
                List.of(renews(files, 1, 1), renews(files, 1, 48 * 60), renews(files, 2, 49 * 60)));
    }
}
