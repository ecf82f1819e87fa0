package io.zookit.cli;

import io.zookit.cli.common.ToolContext;
import io.zookit.kernel.PluginSource;
import java.util.Map;
import picocli.CommandLine;

/** Creates the tools for the tests of the command packages. */
public final class TestTools {
    private TestTools() {}

    public static CommandLine commandLine(Map<String, String> properties) {
        return new Main(properties).commandLine();
    }

    public static CommandLine commandLine(PluginSource plugins) {
        return new Main(Map.of(), plugins).commandLine();
    }

    public static ToolContext context() {
        return new Main(Map.of());
    }

    public static ToolContext context(PluginSource plugins) {
        return new Main(Map.of(), plugins);
    }
}
