package io.zookit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.stream.Stream;

/** The result of a {@code zkTool.sh} command that has run in this JVM. */
public record ToolRun(int exitCode, String output) {
    public static ToolRun of(Object... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int exitCode = Main.commandLine(Map.of())
                .setOut(out)
                .setErr(out)
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
        return new ToolRun(exitCode, text.toString());
    }

    public void expect(int code, String part) {
        assertEquals(code, exitCode, output);
        assertTrue(output.contains(part), output);
    }
}
