package io.zookit.cli.common;

import io.zookit.kernel.PluginSource;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;

/** The settings and standard streams of the process that runs a command. */
public interface ToolContext {
    /** Returns the system properties, and those of the TLS options before the command. */
    Map<String, String> properties();

    /** Returns the system properties for reading a server's configuration. They lack the tool's own certificate. */
    default Map<String, String> serverProperties() {
        return properties();
    }

    /** Returns the plugin source, determined the same way as in the server. */
    PluginSource pluginSource();

    /** Returns a reader for the user's input at prompts. */
    BufferedReader inputReader();

    /** Returns standard input, for bytes that are not text. */
    InputStream standardInput();

    /** Returns standard output, for bytes that are not text. */
    PrintStream standardOutput();

    /** Returns whether standard output is a terminal, as reported by {@code zkTool.sh}. */
    default boolean isOutputTerminal() {
        return "true".equals(properties().get("zookit.screen"));
    }
}
