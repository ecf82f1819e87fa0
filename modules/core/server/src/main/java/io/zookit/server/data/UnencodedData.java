package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.layout.FolderMoves;
import io.zookit.storagehost.layout.SetAsideDirectories;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StoredData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds data that has not passed through the codecs of the configured storage, such as the plaintext that remains after
 * a conversion to encrypted storage: the directories of other storages, renamed or set-aside copies of them, and history
 * indexes. It goes by file names, and changes nothing. Used once.
 */
public final class UnencodedData {
    /** How many levels below a data directory are searched. */
    private static final int DEPTH_MAX = 5;

    private final List<String> codecs;
    private final List<Path> roots;

    /** The top-level names of the storages that lack a codec, and of the history index. */
    private final Set<String> unencodedNames = new TreeSet<>(Set.of(HistoryJobs.INDEX_DIRECTORY));

    private final Set<Path> found = new TreeSet<>();
    private final List<String> failures = new ArrayList<>();

    private UnencodedData(List<String> codecs, List<Path> roots) {
        this.codecs = codecs;
        this.roots = roots;
    }

    /** Returns the warnings for a server's directories, without final periods. A storage without codecs has none. */
    public static List<String> warnings(Config config) {
        return warnings(config, List.of(config));
    }

    /**
     * Returns the warnings for the directories of several configurations, such as both sides of a conversion.
     *
     * @param encoded selects the storage whose codecs are expected
     */
    public static List<String> warnings(Config encoded, List<Config> searched) {
        List<String> codecs = codecsOf(StorageSelection.name(encoded));
        if (codecs.isEmpty()) {
            return List.of();
        }
        UnencodedData data = new UnencodedData(
                codecs,
                searched.stream()
                        .flatMap(config -> Stream.of(config.dataDir(), config.dataLogDir()))
                        .map(directory -> directory.toAbsolutePath().normalize())
                        .distinct()
                        .toList());
        searched.forEach(data::readStorageNames);
        data.roots.forEach(root -> data.search(root, 1));
        return data.messages();
    }

    private static List<String> codecsOf(String storage) {
        List<String> layers = List.of(storage.split("\\+", -1));
        return layers.subList(0, layers.size() - 1);
    }

    private boolean isEncoded(String storage) {
        return codecsOf(storage).containsAll(codecs);
    }

    private void readStorageNames(Config config) {
        try {
            StorageOwnership ownership = StorageOwnership.read(config);
            for (String storage : ownership.storages()) {
                if (!isEncoded(storage)) {
                    unencodedNames.add(storage);
                    ownership.paths(storage).forEach(path -> unencodedNames.add(Directories.nameOf(path)));
                }
            }
        } catch (IOException unreadable) {
            failures.add(unreadable.toString());
        }
    }

    private void search(Path directory, int depth) {
        List<Path> entries = list(directory);
        // A directory with subdirectories is not reported as a whole, because they may hold encoded data.
        if (depth > 1
                && entries.stream().anyMatch(entry -> StoredData.zxidOf(entry) >= 0)
                && entries.stream().noneMatch(Files::isDirectory)) {
            found.add(directory);
            return;
        }
        for (Path entry : entries) {
            String name = Directories.nameOf(entry);
            // The directory of an encoded storage is named after it, also with a suffix.
            if (isEncoded(name) || roots.contains(entry)) {
                continue;
            }
            if (isUnencoded(entry, name, directory) && roots.stream().noneMatch(root -> root.startsWith(entry))) {
                boolean isEmptyDirectory =
                        Files.isDirectory(entry) && list(entry).stream().allMatch(FolderMoves::isNoData);
                if (!isEmptyDirectory) {
                    found.add(entry);
                }
            } else if (depth < DEPTH_MAX && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                search(entry, depth + 1);
            }
        }
    }

    /** Recognizes a log or snapshot file, anything that a tool has set aside, and a known name with any extension. */
    private boolean isUnencoded(Path entry, String name, Path directory) {
        return StoredData.zxidOf(entry) >= 0
                || StoredData.resemblesStandardFolder(name)
                || SetAsideDirectories.isName(Directories.nameOf(directory))
                || (name.contains(SetAsideDirectories.MARK) && !SetAsideDirectories.isName(name))
                || unencodedNames.stream().anyMatch(known -> name.equals(known) || name.startsWith(known + "."));
    }

    private List<Path> list(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (NoSuchFileException deleted) {
            return List.of();
        } catch (IOException | UncheckedIOException unreadable) {
            if (!(unreadable instanceof AccessDeniedException && directory.endsWith("lost+found"))) {
                failures.add(unreadable.toString());
            }
            return List.of();
        }
    }

    private List<String> messages() {
        String subject = "without the codec " + String.join("+", codecs);
        List<String> messages = new ArrayList<>();
        if (!found.isEmpty()) {
            messages.add(
                    "Data " + subject + " remains in "
                            + found.stream().map(Path::toString).collect(Collectors.joining(", "))
                            + ". Delete it once the server runs on the converted data and you no longer need the earlier history");
        }
        failures.forEach(failure -> messages.add("Cannot search for data " + subject + ": " + failure));
        return messages;
    }
}
