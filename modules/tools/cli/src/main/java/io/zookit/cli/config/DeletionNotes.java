package io.zookit.cli.config;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.DeclaredKey;
import io.zookit.config.keys.EnsembleKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Names the files of a server that a reboot, or the removal of Debian's ZooKeeper package, would delete. */
final class DeletionNotes {
    private static final String PURGE_SCRIPT = "var/lib/dpkg/info/zookeeper.postrm";
    private static final List<String> PURGED =
            List.of("var/lib/zookeeper", "var/log/zookeeper", "etc/zookeeper/conf", "etc/zookeeper/conf_example");

    private DeletionNotes() {}

    /** @param root the root of the file system */
    static List<Problem> of(Config config, Path root) {
        List<String> notes = new ArrayList<>();
        List<Path> used = new ArrayList<>(List.of(config.dataDir(), config.dataLogDir()));
        if (used.stream().anyMatch(path -> isBelow(path, root.resolve("tmp/zookeeper")))) {
            notes.add("a reboot may delete the data in /tmp/zookeeper. Move it to persistent storage.");
        }
        Stream.of(config.dataDir().resolve("myid"))
                .filter(Files::isSymbolicLink)
                .forEach(used::add);
        Stream.<DeclaredKey>of(BasicKey.CONFIG_FILE, EnsembleKey.DYNAMIC_CONFIG_FILE)
                .forEach(key -> key.text(config).map(Path::of).ifPresent(used::add));
        List<String> purged = used.stream()
                .filter(path -> PURGED.stream().anyMatch(directory -> isBelow(path, root.resolve(directory))))
                .map(Path::toString)
                .distinct()
                .toList();
        if (!purged.isEmpty() && Files.exists(root.resolve(PURGE_SCRIPT))) {
            notes.add("apt purge zookeeper would delete " + String.join(", ", purged)
                    + " and the user zookeeper. Before you remove that package, follow \"Remove Debian's ZooKeeper\" in"
                    + " docs/operate/migrating-from-apache.md.");
        }
        return notes.stream()
                .map(text -> new Problem(Problem.Severity.NOTE, text))
                .toList();
    }

    private static boolean isBelow(Path path, Path directory) {
        try {
            return path.toAbsolutePath().normalize().startsWith(directory)
                    || path.toRealPath().startsWith(directory);
        } catch (IOException absent) {
            return false;
        }
    }
}
