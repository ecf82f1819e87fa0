package io.zookit.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** A finished run of {@code zkTool.sh} or of a shell script. */
record ToolRun(int exitCode, String text) {
    private static final String SMALL_JVM = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 ";

    static ToolRun tool(Path directory, Map<String, String> environment, String... arguments) throws Exception {
        return tool(Distribution.built(), directory, environment, arguments);
    }

    static ToolRun tool(Distribution kit, Path directory, Map<String, String> environment, String... arguments)
            throws Exception {
        List<String> command = new ArrayList<>();
        command.add(kit.directory().resolve("bin/zkTool.sh").toString());
        command.addAll(List.of(arguments));
        return of(directory, environment, command);
    }

    static ToolRun of(Path directory, Map<String, String> environment, List<String> command) throws Exception {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("CLIENT_JVMFLAGS", SMALL_JVM + environment.getOrDefault("CLIENT_JVMFLAGS", ""));
        try (Running running = Running.start(directory, variables, command)) {
            running.writeInput("");
            return new ToolRun(running.exitCode(), running.text());
        }
    }

    /** Asserts the exit code, and that the output contains each text. */
    ToolRun expect(int code, String... texts) {
        assertEquals(code, exitCode, text);
        for (String expected : texts) {
            assertTrue(text.contains(expected), () -> "no \"" + expected + "\" in:\n" + text);
        }
        return this;
    }

    Map<String, Object> json() {
        return new Yaml().load(text);
    }

    /** Returns one field of each member in a JSON status. */
    static List<Object> column(Map<String, Object> status, String field) {
        return Documents.list(status, "members").stream()
                .map(member -> member.get(field))
                .toList();
    }
}
