package io.zookit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.kernel.PluginSource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The result of a {@code zkTool.sh} command that has run in this JVM. */
public record ToolRun(int exitCode, String output) {
    public static ToolRun of(Object... arguments) {
        return run(new Main(Map.of()).commandLine(), arguments);
    }

    /** Runs a command with {@code ZK_SERVER}. */
    public static ToolRun withServers(String servers, Object... arguments) {
        return run(new Main(Map.of("ZK_SERVER", servers)).commandLine(), arguments);
    }

    /** Runs a command with other plugins than those on the class path. */
    public static ToolRun with(PluginSource plugins, Object... arguments) {
        return run(new Main(Map.of(), plugins).commandLine(), arguments);
    }

    private static ToolRun run(CommandLine tool, Object... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int exitCode = tool.setOut(out)
                .setErr(out)
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
        return new ToolRun(exitCode, text.toString());
    }

    public void expect(int code, String part) {
        assertEquals(code, exitCode, output);
        assertTrue(output.contains(part), output);
    }
}
