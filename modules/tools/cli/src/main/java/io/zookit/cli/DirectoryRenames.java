package io.zookit.cli;

import io.zookit.kernel.StorageOwnership;
import io.zookit.kernel.StoredData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Renames storage directories so that new data can be written in their place, and can undo the renames. Nothing is
 * deleted.
 */
final class DirectoryRenames {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    /** One renamed directory. */
    private record Move(Path from, Path to) {}

    private final List<Move> moves = new ArrayList<>();

    /**
     * Renames all directories of a storage below its data directories.
     *
     * @param nowMillis the time since the epoch, used in the new names
     * @throws ToolException if no directory is named after the storage or one cannot be renamed; all then keep their
     *     original names
     */
    static DirectoryRenames of(DataLocation place, long nowMillis) {
        DirectoryRenames aside = new DirectoryRenames();
        try {
            for (Path path : place.paths()) {
                aside.move(path, suffix(nowMillis));
            }
        } catch (IOException e) {
            aside.restore();
            throw new ToolException(place.text() + " cannot be set aside: " + e);
        }
        if (aside.moves.isEmpty()) {
            throw new ToolException(place.text() + " cannot be set aside: the storage " + place.storage()
                    + " has no directory of its own there. Move the data to another directory");
        }
        return aside;
    }

    /**
     * Moves the directories of all storages into a new subdirectory of each data directory. A server ignores them there,
     * and they stay on their volume, which may be mounted at the data directory.
     *
     * @throws ToolException if the storage has no directory of its own, or one cannot be moved; nothing is then changed
     */
    static DirectoryRenames intoSubdirectory(DataLocation place, long nowMillis) {
        if (!place.hasFolder()) {
            throw new ToolException(place.text() + " cannot be set aside: the storage " + place.storage()
                    + " has no directory of its own there");
        }
        DirectoryRenames aside = new DirectoryRenames();
        try {
            List<Path> owned = new ArrayList<>(place.paths());
            StorageOwnership ownership = place.ownership();
            for (String storage : ownership.storages()) {
                owned.addAll(ownership.paths(storage));
            }
            for (Path directory : place.directories()) {
                Set<Path> folders = new TreeSet<>();
                StoredData.in(directory).forEach(data -> folders.add(data.folder()));
                // The storage's own directory may hold only its epochs.
                owned.stream()
                        .filter(path -> directory.equals(path.getParent()))
                        .forEach(folders::add);
                folders.removeAll(place.directories());
                for (Path folder : folders) {
                    Path to = Files.createDirectories(directory.resolve("data" + suffix(nowMillis)))
                            .resolve(folder.getFileName());
                    Files.move(folder, to);
                    aside.moves.add(new Move(folder, to));
                }
            }
        } catch (IOException e) {
            aside.restore();
            throw new ToolException(place.text() + " cannot be set aside: " + e);
        }
        return aside;
    }

    /** Returns the text that is appended to the name of a file that is set aside. */
    static String suffix(long nowMillis) {
        return ".until-" + TIME.format(Instant.ofEpochMilli(nowMillis));
    }

    private void move(Path folder, String suffix) throws IOException {
        String name = folder.getFileName() + suffix;
        Path to = folder.resolveSibling(name);
        for (int more = 2; Files.exists(to); more++) {
            to = folder.resolveSibling(name + "-" + more);
        }
        Files.move(folder, to);
        moves.add(new Move(folder, to));
    }

    /** Returns the new paths of the directories. */
    List<Path> folders() {
        return moves.stream().map(Move::to).toList();
    }

    /** Restores the original names. */
    void restore() {
        try {
            for (Move move : moves) {
                Files.move(move.to, move.from);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the old data is in " + folders() + " and cannot be renamed back", e);
        }
    }
}
