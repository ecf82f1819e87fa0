package io.zookit.storagehost.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class DataFileModesTest {
    @TempDir
    Path directory;

    private DataFileModes modes = new DataFileModes();

    @ParameterizedTest
    @CsvSource({
        "data/version-2/log.1,                            644, 640",
        "data/version-2/snapshot.1a.gz,                   666, 660",
        "data/version-2/snapshot.5,                       444, 440",
        "data/version-2/value.sessionSecret,              600, 600",
        "data/version-2/value.membership,                 644, 640",
        "data/version-2/log.1.fixed,                      644, 640",
        "data/version-2/unfinished.reserve,               644, 640",
        "data/version-2/mapdb-1/history.0000000000000001, 644, 640",
        "data/mapdb-1/log.0000000000000001,               644, 640",
        "txn/version-2/log.1,                             644, 640",
        "data/version-2/log.00,                           644, 644",
        "data/version-2/README,                           644, 644",
        "data/version-2/backup/log.1,                     644, 644",
        "data/backup/version-2/log.1,                     644, 644",
        "data/myid,                                       644, 644",
        "data/log.1,                                      644, 644"
    })
    void onlyDataFilesLoseTheAccessOfOthers(String name, String before, String after) throws IOException {
        Path file = create(name, before);
        String ofFolder = mode(file.getParent());
        restrict();

        assertEquals(List.of(after, ofFolder), List.of(mode(file), mode(file.getParent())));
        assertEquals(Optional.empty(), modes.warning());
    }

    @Test
    void theFolderOfAPluginOrOfOldDataIsClosedAndKeepsItsGroup() throws IOException {
        Path plugin = setMode(create("data/journal/blob", "644").getParent(), "2775");
        Path old = setMode(create("data/data.until-20270101-000000/file", "644").getParent(), "755");
        restrict(plugin);

        assertEquals(List.of("2770", "750"), List.of(mode(plugin), mode(old)));
    }

    @Test
    void onlyTheLinksThatAStorageFollowsAreFollowed() throws IOException {
        Path inFolder = create("volume/log.1", "644");
        Path moved = create("other/moved", "644");
        Path foreign = create("other/foreign", "644");
        Path folder = inFolder.getParent();
        Path other = setMode(foreign.getParent(), "755");
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("data")).resolve("version-2"), folder);
        Files.createSymbolicLink(folder.resolve("log.9"), moved);
        Files.createSymbolicLink(folder.resolve("log.a"), directory.resolve("missing"));
        Files.createSymbolicLink(folder.resolve("log.txt"), foreign);
        Files.createSymbolicLink(folder.resolve("data.until-20270101-000000"), other);
        Files.createSymbolicLink(folder.resolve("version-2"), folder);
        restrict();

        assertEquals(
                List.of("640", "640", "644", "755"), List.of(mode(inFolder), mode(moved), mode(foreign), mode(other)));
        assertEquals(Optional.empty(), modes.warning());
    }

    @Test
    void filesOfAnotherOwnerCauseOneWarningAndStopNothing() throws IOException {
        create("data/version-2/log.1", "644");
        create("data/version-2/log.2", "644");
        Path own = create("txn/version-2/log.3", "644");
        modes = new DataFileModes((path, mode) -> {
            if (!path.equals(own)) {
                throw new FileSystemException(path.toString(), null, "Operation not permitted");
            }
            setMode(path, Integer.toOctalString(mode));
        });
        restrict();

        String warning = modes.warning().orElseThrow();
        assertTrue(warning.matches("Cannot .* from 2 of .*log\\.[12]: Operation not permitted.*chmod.*"), warning);
        assertEquals("640", mode(own));
    }

    private void restrict(Path... pluginPaths) {
        modes.restrict(List.of(directory.resolve("data"), directory.resolve("txn")), () -> List.of(pluginPaths));
    }

    private Path create(String name, String mode) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return setMode(Files.createFile(file), mode);
    }

    private static Path setMode(Path path, String mode) throws IOException {
        return Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
    }

    private static String mode(Path path) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 07777);
    }
}
