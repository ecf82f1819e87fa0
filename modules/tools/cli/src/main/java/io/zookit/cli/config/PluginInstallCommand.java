package io.zookit.cli.config;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.PluginFiles;
import io.zookit.cli.common.ToolCommand;
import io.zookit.kernel.InstalledPlugin;
import io.zookit.kernel.PackagingCheck;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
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
        Path source = PluginFiles.find(directory).orElse(null);
        if (source == null) {
            out.println(PluginFiles.notBuilt(directory));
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
            PluginFiles.deleteLoaded(work, out);
        }
        out.flush();
        return ExitCodes.NORMAL;
    }

    private static void install(Path source, Path alone, Path root, PrintWriter out) throws IOException {
        PluginFiles.copy(source, alone.resolve("new"));
        List<InstalledPlugin> plugins = PluginFiles.installedIn(alone);
        InstalledPlugin first = plugins.get(0);
        String name = PluginFiles.name(first);
        TreeSet<Path> older = new TreeSet<>();
        for (InstalledPlugin installed : PluginFiles.installedIn(inspectable(root, alone))) {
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
        PluginFiles.copy(source, Files.createDirectories(arriving));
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
        out.println("to use it, select it with plugin." + first.kind().word() + " in zoo.cfg, and restart the server");
    }

    /** Returns whether a new plugin replaces an installed one with the same id and kind. */
    private static boolean replaces(InstalledPlugin plugin, InstalledPlugin installed) {
        return plugin.id().equals(installed.id()) && plugin.kind() == installed.kind();
    }

    /**
     * Returns the directory from which to load the installed plugins. On Windows this is a copy of the plugin
     * directory, because loaded jars stay open and Windows cannot rename a directory with open files.
     */
    private static Path inspectable(Path root, Path alone) throws IOException {
        if (PluginFiles.isPosix(root) || !Files.isDirectory(root)) {
            return root;
        }
        Path copy = Files.createDirectory(alone.resolveSibling("installed")).resolve("plugins");
        PluginFiles.copy(root, copy);
        return copy;
    }
}
