package io.zookit.storagehost.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.storagehost.StorageAdapters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderMovesTest {
    @ParameterizedTest
    @CsvSource({"true, own/data.until-1", "false, data.until-1/own"})
    void aThirdPartyDirectoryThatCannotBeRenamedHasItsContentSetAside(
            boolean isByteStorage, String place, @TempDir Path data, @TempDir Path volume) throws IOException {
        Path folder = Files.createSymbolicLink(data.resolve("own"), volume);
        Files.writeString(Files.createDirectory(volume.resolve("db")).resolve("table"), "rows");
        if (isByteStorage) {
            Files.createFile(volume.resolve(StorageAdapters.LOCK_FILE));
        }

        assertEquals(Optional.empty(), FolderMoves.obstacle(folder));
        assertEquals(data.resolve(place), FolderMoves.setAside(folder, "data.until-1"));
        assertEquals(Optional.of(data.resolve(place)), FolderMoves.keptIn(folder, "data.until-1"));
        assertEquals("rows", Files.readString(data.resolve(place).resolve("db/table")));
        assertEquals(List.of(), FolderMoves.content(folder));
        assertTrue(Files.isSymbolicLink(folder));
    }
}
