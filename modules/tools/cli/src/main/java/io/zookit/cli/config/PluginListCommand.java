package io.zookit.cli.config;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.PluginFiles;
import io.zookit.cli.common.ToolCommand;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** Prints the installed plugins. */
@Command(
        name = "list",
        description = "Print the installed plugins: kind, id, module and directory.",
        mixinStandardHelpOptions = true)
final class PluginListCommand extends ToolCommand {
    @ParentCommand
    private @Nullable PluginCommand group;

    @Override
    public Integer call() {
        PrintWriter out = out();
        PluginFiles.installedIn(Console.require(group).root())
                .forEach(plugin -> out.println(PluginCommand.describe(plugin) + " in " + plugin.place()));
        out.flush();
        return ExitCodes.NORMAL;
    }
}
