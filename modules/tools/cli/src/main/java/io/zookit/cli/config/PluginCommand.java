package io.zookit.cli.config;

import io.zookit.cli.common.ToolCommand;
import io.zookit.kernel.InstalledPlugin;
import io.zookit.kernel.PluginSource;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the commands for plugin authors. */
@Command(
        name = "plugin",
        description = "Create, install and list plugins.",
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = true,
        subcommands = {
            PluginNewCommand.class,
            PluginInstallCommand.class,
            PluginListCommand.class,
            CommandLine.HelpCommand.class
        })
public final class PluginCommand extends ToolCommand {
    @Override
    public Integer call() {
        throw invalid("Specify a subcommand: new, install or list. See help for details.");
    }

    /** Returns the directory in which plugins are installed. */
    Path root() {
        return directory()
                .orElseThrow(() -> invalid("Specify the plugins directory: zkTool.sh --plugins DIR plugin ..."));
    }

    /** Like {@link #root}, but empty if the tool takes its plugins from the class path. */
    Optional<Path> directory() {
        return context().pluginSource() instanceof PluginSource.Directories directories
                ? Optional.of(directories.root())
                : Optional.empty();
    }

    static String describe(InstalledPlugin plugin) {
        return plugin.kind().word() + " " + plugin.id() + ": " + plugin.module();
    }
}
