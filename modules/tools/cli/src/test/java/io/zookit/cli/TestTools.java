package io.zookit.cli;

import io.zookit.kernel.PluginSource;
import java.util.Map;
import picocli.CommandLine;

/** Creates the tools for the tests of the command packages. */
final class TestTools {
    private TestTools() {}

    static CommandLine commandLine(Map<String, String> properties) {
        return Main.commandLine(properties);
    }

    static CommandLine commandLine(PluginSource plugins) {
        return new Main(Map.of(), plugins).commandLine();
    }

    static ToolContext context() {
        return new Main(Map.of());
    }

    static ToolContext context(PluginSource plugins) {
        return new Main(Map.of(), plugins);
    }
}
