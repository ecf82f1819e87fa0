package io.zookit.cli.config;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.config.Config;
import io.zookit.kernel.Plugins;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** Prints the configuration reference. {@code docs/configuration.md} is its output for the standard distribution. */
@Command(
        name = "keys",
        description = "Print every key of zoo.cfg and every setting of the installed plugins, as Markdown.",
        mixinStandardHelpOptions = true)
public final class KeysCommand extends ToolCommand {
    @Override
    public Integer call() {
        PrintWriter out = out();
        Config anyone = Config.builder().build();
        out.print(KeyPage.markdown(Plugins.settings(anyone, context().pluginSource())));
        out.flush();
        return ExitCodes.NORMAL;
    }
}
