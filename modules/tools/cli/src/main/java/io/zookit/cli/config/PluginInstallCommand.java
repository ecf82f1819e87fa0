package io.zookit.cli.config;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.kernel.InstalledPlugin;
import io.zookit.kernel.PackagingCheck;
import io.zookit.spi.PluginKind;
import io.zookit.storage.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * Installs a built plugin into the distribution, replacing an older build. The old directory is renamed and then
 * deleted, so a running server keeps the files it has open.
 */
@Command(
        name = "install",
        description = "Install a built plugin in plugins/, replacing any older build of the same plugin.",
        mixinStandardHelpOptions = true)
final class PluginInstallCommand extends ToolCommand {
    @ParentCommand
    private @Nullable PluginCommand group;

    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "The plugin's built Maven project, or the directory with its jars.")
    private Path directory = Path.of("");

    @Override
    public Integer call() throws IOException {
        PrintWriter out = out();
        Path root = Console.require(group).root();
        Path built = directory.resolve("target").resolve("plugin");
        Path source = Files.isDirectory(built) ? built : directory;
        if (!holdsJars(source)) {
            out.println(directory
                    + " contains no built plugin: build it first (mvn verify), or specify the directory with its jars");
            out.flush();
            return ExitCodes.INVALID;
        }
        Path work = Files.createTempDirectory("zookit-install");
        try {
            List<String> problems = PackagingCheck.check(source, work);
            if (!problems.isEmpty()) {
                problems.forEach(out::println);
                out.println("nothing was installed");
                out.flush();
                return ExitCodes.INVALID;
            }
            install(source, work.resolve("plugins"), root, out);
        } finally {
            deleteWork(work, out);
        }
        out.flush();
        return ExitCodes.NORMAL;
    }

    private static boolean holdsJars(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(directory, "*.jar")) {
            return jars.iterator().hasNext();
        }
    }

    private static void install(Path source, Path alone, Path root, PrintWriter out) throws IOException {
        copy(source, alone.resolve("new"));
        List<InstalledPlugin> plugins = PluginCommand.installedIn(alone);
        InstalledPlugin first = plugins.get(0);
        String name = first.kind().word() + "-" + first.id();
        TreeSet<Path> older = new TreeSet<>();
        for (InstalledPlugin installed : PluginCommand.installedIn(inspectable(root, alone))) {
            if (plugins.stream().anyMatch(plugin -> replaces(plugin, installed))) {
                older.add(root.resolve(Path.of(installed.place()).getFileName()));
                out.println("replaced " + PluginCommand.describe(installed) + " in " + installed.place());
            }
        }
        Path target = root.resolve(name);
        if (Files.exists(target) && older.add(target)) {
            out.println("replaced " + target + ", which could not be used");
        }
        // Copy to a name that starts with a dot, so that a server starting during the installation ignores the
        // incomplete directory.
        Path arriving = root.resolve("." + name + ".new");
        Directories.delete(arriving);
        copy(source, arriving);
        for (Path old : older) {
            Path leaving = root.resolve("." + old.getFileName() + ".old");
            Directories.delete(leaving);
            Files.move(old, leaving);
        }
        Files.move(arriving, target);
        for (Path old : older) {
            Directories.delete(root.resolve("." + old.getFileName() + ".old"));
        }
        plugins.forEach(plugin -> out.println("installed " + PluginCommand.describe(plugin) + " in " + target));
        out.println("zoo.cfg selects it with plugin." + first.kind().word()
                + "; restart a running server to load the plugin");
    }

    /**
     * Returns whether a new plugin replaces an installed one with the same id and kind. A management plugin also
     * replaces a metrics plugin with the same id, which is its earlier version.
     */
    private static boolean replaces(InstalledPlugin plugin, InstalledPlugin installed) {
        return plugin.id().equals(installed.id())
                && (plugin.kind() == installed.kind()
                        || (plugin.kind() == PluginKind.MANAGEMENT && installed.kind() == PluginKind.METRICS));
    }

    /**
     * Returns the directory from which to load the installed plugins. On Windows this is a copy of the plugin
     * directory, because loaded jars stay open and Windows cannot rename a directory with open files.
     */
    private static Path inspectable(Path root, Path alone) throws IOException {
        if (isPosix(root) || !Files.isDirectory(root)) {
            return root;
        }
        Path copy = Files.createDirectory(alone.resolveSibling("installed")).resolve("plugins");
        copy(root, copy);
        return copy;
    }

    private static void deleteWork(Path work, PrintWriter out) throws IOException {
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

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static void copy(Path source, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Path copy = target.resolve(source.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }
}
