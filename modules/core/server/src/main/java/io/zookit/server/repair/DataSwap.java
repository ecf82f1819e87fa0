package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.Directories;
import io.zookit.storage.MapdbLayout;
import io.zookit.storage.RollbackMarker;
import io.zookit.storage.StorageLocks;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the data of all storages in a server's directories with the data in their subdirectory {@value #STAGING}, and sets the old
 * data aside. The file {@value #JOURNAL} commits the swap. While it exists, no server or tool uses the data, and {@link #complete}
 * can be repeated. Its lines are the format, the command with its details,
 * the name for the old data, the number of data directories, the time of the last write
 * to the old data, and {@code INDEX/NAME} for each old entry of a data directory.
 *
 * <p>Apache ZooKeeper and earlier releases ignore the journal. So a {@link RollbackMarker} is written before
 * {@code version-2} is emptied, a log is in place before its snapshots, and snapshots are removed before their log.
 */
public final class DataSwap {
    public static final String STAGING = Directories.STAGING;

    static final String JOURNAL = "swap-journal";
    private static final String FORMAT = "zookit-swap-1";
    private static final Pattern CONTENT = Pattern.compile(FORMAT
            + "\n([^\n]+)\n(data\\.until-[0-9-]+)\n([12])\n([0-9]{1,18})\n((?:[01]/(?!\\.\\.?\n)[^/\\\\\n]+\n)*)");

    private final Config config;
    private final List<Path> roots;

    /** @param config selects the storage of the new data */
    public DataSwap(Config config) {
        this.config = config;
        this.roots = Directories.of(config);
    }

    /** @param writtenMillis the time of the last write to the old data when the swap was committed */
    private record Journal(String command, String setAsideName, long writtenMillis, List<Path> oldEntries) {}

    /** Returns whether a swap has been committed, but not completed. */
    public static boolean isPending(Config config) {
        return Files.exists(config.dataDir().resolve(JOURNAL));
    }

    /** Throws a {@link StorageException} if a swap {@linkplain #isPending is pending}. */
    public static void requireNonePending(Config config) {
        if (isPending(config)) {
            throw interruption(config);
        }
    }

    /** Returns the error for a pending swap. */
    public static StorageException interruption(Config config) {
        return new StorageException(
                "zkTool.sh " + new DataSwap(config).pendingCommand().split(" ", 2)[0]
                        + " was interrupted while it replaced the data in " + config.dataDir()
                        + ". No data is lost. Repeat that command to complete it",
                null);
    }

    /** Returns the text with which the pending swap was committed: the name of a command, and any details after a space. */
    public String pendingCommand() {
        try {
            return readJournal().command();
        } catch (IOException unreadable) {
            throw new StorageException(
                    "cannot read " + config.dataDir().resolve(JOURNAL) + ": " + unreadable, unreadable);
        }
    }

    /** Durably decides to replace the data. Call this while the old data is locked, and the new data is complete and closed. */
    public void commit(String command, long nowMillis) throws IOException {
        SetAsideDirectories aside = new SetAsideDirectories(config);
        Set<Path> paths = aside.paths();
        List<Path> oldEntries = new ArrayList<>();
        StringBuilder entries = new StringBuilder();
        for (Path root : roots) {
            for (Path path : Directories.list(root)) {
                boolean isReplaced = Files.exists(staged(path)) && !path.endsWith(StorageOwnership.FILE);
                // An unused directory stays, because it may have the rollback marker.
                boolean isReused = isReplaced && FolderMoves.isUnused(path) && Files.isWritable(path);
                boolean isUnrelated = !isReplaced && !paths.contains(path);
                if (isReused || isUnrelated) {
                    continue;
                }
                Optional<String> obstacle =
                        paths.contains(path) || (StoredData.isStandardFolder(path) && Files.isDirectory(path))
                                ? FolderMoves.obstacle(path)
                                : Optional.of("it is in the way, and the storage engine has not declared it");
                if (obstacle.isPresent()) {
                    throw new IOException(path + " cannot be moved to data.until-TIME: " + obstacle.get());
                }
                oldEntries.add(path);
                entries.append(roots.indexOf(root) + "/" + path.getFileName() + "\n");
            }
            Directories.force(root.resolve(STAGING));
        }
        Directories.replaceFile(
                config.dataDir(),
                JOURNAL,
                FORMAT + "\n" + command + "\n" + aside.newName(nowMillis) + "\n" + roots.size() + "\n"
                        + writtenMillis(oldEntries) + "\n" + entries);
    }

    /** Completes the committed swap, and returns the new places of the old data. */
    public List<Path> complete() throws IOException {
        Journal journal = readJournal();
        // A killed process may not have synced its last step.
        for (Path root : roots) {
            Directories.force(root);
        }
        requireUnchanged(journal);
        // Set aside the old entries whose names the new data needs.
        for (Path path : remaining(journal)) {
            if (Files.exists(staged(path))) {
                setAside(path, journal.setAsideName());
            }
        }
        // Install the new data, the log directory first, and then its ownership record.
        for (int index = roots.size() - 1; index >= 0; index--) {
            for (Path entry : Directories.list(roots.get(index).resolve(STAGING))) {
                if (!entry.endsWith(StorageOwnership.FILE)) {
                    FolderMoves.install(entry, roots.get(index).resolve(entry.getFileName()));
                }
            }
        }
        Path record = config.dataDir().resolve(StorageOwnership.FILE);
        if (Files.exists(staged(record))) {
            Files.move(staged(record), record, StandardCopyOption.ATOMIC_MOVE);
            Directories.force(config.dataDir());
        }
        // Set aside the other old entries.
        for (Path path : remaining(journal)) {
            setAside(path, journal.setAsideName());
        }
        RollbackMarker.update(config);
        Files.delete(config.dataDir().resolve(JOURNAL));
        Directories.force(config.dataDir());
        discard();
        return journal.oldEntries().stream()
                .flatMap(path -> FolderMoves.keptIn(path, journal.setAsideName()).stream())
                .toList();
    }

    /** Deletes the new data, unless the swap is committed. */
    public void discard() throws IOException {
        if (!isPending(config)) {
            for (Path root : roots) {
                Directories.delete(root.resolve(STAGING));
            }
        }
    }

    /** Sets a directory of the old data aside that the swap has not covered. Returns its new place. */
    public Path setAsideOutside(Path path, long nowMillis) throws IOException {
        return FolderMoves.setAside(path, new SetAsideDirectories(config).newName(nowMillis));
    }

    private static Path staged(Path path) {
        return path.resolveSibling(STAGING).resolve(path.getFileName());
    }

    /** Returns the old entries that still have to be moved. An entry may have disappeared when its storage was closed. */
    private static List<Path> remaining(Journal journal) {
        return journal.oldEntries().stream()
                .filter(path -> Files.exists(path)
                        && FolderMoves.keptIn(path, journal.setAsideName()).isEmpty())
                .toList();
    }

    private void setAside(Path path, String setAsideName) throws IOException {
        if (RollbackMarker.in(config.dataDir()).startsWith(path)) {
            RollbackMarker.write(config.dataDir());
        }
        FolderMoves.setAside(path, setAsideName);
    }

    private void requireUnchanged(Journal journal) throws IOException {
        for (Path root : roots) {
            if (!Files.isDirectory(root.resolve(STAGING))) {
                throw cannotContinue(root.resolve(STAGING) + " is missing, perhaps with its volume", journal);
            }
        }
        for (Path path : journal.oldEntries()) {
            // Otherwise the new entry would later be taken for the old one.
            if (Files.notExists(path)
                    && Files.exists(staged(path))
                    && FolderMoves.keptIn(path, journal.setAsideName()).isEmpty()) {
                throw cannotContinue(path + " is missing", journal);
            }
        }
        if (StorageLocks.isHeld(remaining(journal))) {
            throw new StorageException(
                    config.dataDir() + " is in use by a server. Stop it, and repeat the command", null);
        }
        if (writtenMillis(remaining(journal)) > journal.writtenMillis()) {
            throw cannotContinue("a server has written to " + remaining(journal) + " since the interruption", journal);
        }
    }

    private StorageException cannotContinue(String reason, Journal journal) {
        return new StorageException(
                "cannot complete the interrupted command: " + reason
                        + ". To return to the old data, move the new data out of the data directories, move the content of any "
                        + journal.setAsideName() + " back, and delete "
                        + config.dataDir().resolve(JOURNAL),
                null);
    }

    /** Returns the latest modification time of the snapshots and log files of the standard storages, or 0. */
    private static long writtenMillis(List<Path> paths) throws IOException {
        long latest = 0;
        for (Path path : paths) {
            if (!StoredData.isStandardFolder(path)) {
                continue;
            }
            for (Path folder : List.of(path, path.resolve(MapdbLayout.FOLDER))) {
                for (Path file : Directories.list(folder)) {
                    if (StoredData.zxidOf(file) >= 0) {
                        latest =
                                Math.max(latest, Files.getLastModifiedTime(file).toMillis());
                    }
                }
            }
        }
        return latest;
    }

    private Journal readJournal() throws IOException {
        Path file = config.dataDir().resolve(JOURNAL);
        Matcher content = CONTENT.matcher(Files.readString(file));
        if (!content.matches()) {
            throw new StorageException(
                    file
                            + " is malformed. Move the old data back from data.until-TIME, in place of any new data, and delete that file",
                    null);
        }
        if (Integer.parseInt(content.group(3)) != roots.size()) {
            throw new StorageException(
                    "the interrupted command had another dataLogDir. Repeat it with the same arguments", null);
        }
        return new Journal(
                content.group(1),
                content.group(2),
                Long.parseLong(content.group(4)),
                content.group(5)
                        .lines()
                        .map(line -> roots.get(line.charAt(0) - '0').resolve(line.substring(2)))
                        .toList());
    }
}
