package io.zookit.cli.common;

import io.zookit.kernel.PluginSource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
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

    /** Prompts the user, and returns whether the response is yes. Returns false without a prompt if the output is not a terminal. */
    default boolean confirms(String question, PrintWriter out) throws IOException {
        if (!isOutputTerminal()) {
            return false;
        }
        out.print(question + " [y/N] ");
        out.flush();
        String answer = inputReader().readLine();
        return answer != null && answer.strip().matches("(?i)y|yes");
    }
}
