package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.SecureEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads commands from the manual of the built distribution. */
final class Manual {
    private static final Pattern PART =
            Pattern.compile("^#+ (.*?)$|^```sh\n(.*?)^```", Pattern.MULTILINE | Pattern.DOTALL);

    private final Path home = Distribution.built().directory();

    /** The command blocks of the runbook that have not been run yet, by section. */
    private final Map<String, Deque<String>> blocks = new LinkedHashMap<>();

    Manual() throws IOException {
        Matcher part = PART.matcher(Files.readString(home.resolve("docs/runbook.md")));
        Deque<String> section = new ArrayDeque<>();
        while (part.find()) {
            if (part.group(1) == null) {
                section.add(part.group(2));
            } else {
                section = new ArrayDeque<>();
                blocks.put(part.group(1), section);
            }
        }
    }

    /** Returns the next block in a section of the runbook. */
    String next(String section) {
        return blocks.get(section).remove();
    }

    /** Asserts that all commands were run, except those in the sections of another test. */
    void assertRunbookWasRun(List<String> exceptSections) {
        exceptSections.forEach(blocks::remove);
        blocks.values().removeIf(Deque::isEmpty);
        assertEquals(Map.of(), blocks, "commands that were not run");
    }

    /**
     * Returns the first {@code zkTool.sh} command in a page that contains a text. The variables of
     * {@link SecureEnsemble} replace the example's hosts and paths, and {@code LINE} replaces a server line.
     */
    String command(String page, String text) throws IOException {
        return localize(Files.readAllLines(home.resolve(page)).stream()
                .filter(line -> line.matches(" {4,}(\\$ )?(bin/)?zkTool.sh .*") && line.contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no command with " + text)));
    }

    /** Replaces the hosts and paths of an example, as in {@link #command}. */
    static String localize(String example) {
        String command = example.replace("$ ", "")
                .replace("bin/zkTool.sh", "zkTool.sh")
                .replace("zk1:2181,zk2:2181,zk3:2181", "$SERVERS")
                .replace("zk1:2181", "${SERVERS%%,*}")
                .replaceAll("'server\\..*'", "\\$LINE")
                .replaceAll("(/etc/zookeeper|conf)/zoo.cfg", "\\$CONFIG")
                .replaceAll("/etc/(zookit|zookeeper)", "\\$CONFIG_DIR")
                .replace("/opt/zookit", "${PATH%%/bin:*}");
        assertFalse(command.matches(".*(:2181|/etc/|/var/).*"), command);
        return command;
    }
}
