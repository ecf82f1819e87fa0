package io.zookit.damage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Unrelated files that an operator has left in a data directory. */
enum Clutter {
    NONE,
    /** The previous storage directories, renamed in place. */
    RENAMED_FOLDERS(".bak", "-old"),
    /** Copies with a date in their names. */
    BACKUPS("-20260131", "-2026-01-31"),
    /** The storage directories are symbolic links, so they stay in place. */
    LINKS;

    private final List<String> suffixes;

    Clutter(String... suffixes) {
        this.suffixes = List.of(suffixes);
    }

    /**
     * Adds the clutter to a stopped server.
     *
     * @param other the content of the additional folders
     * @return the added files, which nothing may change
     */
    Map<Path, byte[]> addTo(Server server, DirectoryImage other) throws IOException {
        Map<Path, byte[]> added = new TreeMap<>();
        for (Map.Entry<String, byte[]> file : other.files().entrySet()) {
            Path name = Path.of(file.getKey());
            Path folder = server.dataDir.resolve(name).getParent();
            if (DirectoryImage.zxid(file.getKey()) < 0) {
                continue;
            }
            for (String suffix : suffixes) {
                Path copy = Files.createDirectories(folder.resolveSibling(folder.getFileName() + suffix));
                added.put(Files.write(copy.resolve(name.getFileName()), file.getValue()), file.getValue());
            }
            if (this == LINKS && Files.isDirectory(folder) && !Files.isSymbolicLink(folder)) {
                Path target = Files.createTempDirectory(server.dataDir.getParent(), "volume")
                        .resolve(folder.getFileName());
                Files.createSymbolicLink(folder, Files.move(folder, target));
            }
        }
        return added;
    }
}
