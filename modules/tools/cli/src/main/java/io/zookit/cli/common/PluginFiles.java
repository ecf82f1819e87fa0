package io.zookit.cli.common;

import io.zookit.config.Config;
import io.zookit.kernel.InstalledPlugin;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds, copies and inspects the files of built plugins. */
public final class PluginFiles {
    private PluginFiles() {}

    /** Returns the directory with a plugin's jars, given that directory or the plugin's built Maven project. */
    public static Optional<Path> find(Path directory) throws IOException {
        Path built = directory.resolve("target").resolve("plugin");
        Path source = Files.isDirectory(built) ? built : directory;
        return jars(source).isEmpty() ? Optional.empty() : Optional.of(source);
    }

    /** Returns the message for a directory in which {@link #find} finds nothing. */
    public static String notBuilt(Path directory) {
        return directory
                + " contains no built plugin: build it first (mvn verify), or specify the directory with its jars";
    }

    public static List<Path> jars(Path directory) throws IOException {
        return Directories.list(directory).stream()
                .filter(file -> file.toString().endsWith(".jar"))
                .toList();
    }

    /** Lists the plugins in the subdirectories of a directory. This runs code of each plugin. */
    public static List<InstalledPlugin> installedIn(Path root) {
        return Plugins.list(Config.builder().build(), PluginSource.directories(root));
    }

    /** Returns the usual name of a plugin's directory. */
    public static String name(InstalledPlugin plugin) {
        return plugin.kind().word() + "-" + plugin.id();
    }

    /** Copies a file or directory over another. Follows links, so that changing the copy never changes the source. */
    public static void copy(Path source, Path target) throws IOException {
        Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
        try (Stream<Path> files = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.toList()) {
                Path copy = target.resolve(source.relativize(file).toString());
                if (!Files.isDirectory(copy)) {
                    // The copy has the permissions of the source, which may be read-only.
                    var _ = Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING)
                            .toFile()
                            .setWritable(true);
                }
            }
        }
    }

    /** Deletes a temporary directory from which plugins were loaded. */
    public static void deleteLoaded(Path work, PrintWriter out) throws IOException {
        try {
            Directories.delete(work);
        } catch (IOException inUse) {
            if (isPosix(work)) {
                throw inUse;
            }
            out.println("note: Windows cannot delete loaded jars, so the temporary directory " + work + " remains");
            out.flush();
        }
    }

    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
