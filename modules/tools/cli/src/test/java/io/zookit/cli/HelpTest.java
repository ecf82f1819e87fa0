package io.zookit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class HelpTest {
    private static List<String> run(int exitCode, String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text);
        assertEquals(
                exitCode,
                TestTools.commandLine(Map.of()).setOut(writer).setErr(writer).execute(arguments),
                text::toString);
        return text.toString().lines().toList();
    }

    @Test
    void theHelpFitsOneScreenAndNamesOnlyCommandsThatExist() {
        List<String> lines = run(0, "--help");
        Map<String, CommandLine> commands = TestTools.commandLine(Map.of()).getSubcommands();

        assertTrue(lines.size() < 24 && lines.stream().allMatch(line -> line.length() <= 80), lines::toString);
        lines.stream()
                .filter(line -> line.startsWith("  "))
                .forEach(line -> assertTrue(commands.containsKey(line.strip().split(" ", 2)[0]), line));
        assertTrue(lines.stream().anyMatch(line -> line.startsWith("  plugin ")), lines::toString);
        assertTrue(run(0, "help").toString().contains("force-quorum"));
    }

    @Test
    void aUsageErrorGivesItsReasonAndAPointer() {
        assertEquals(List.of("Missing required parameter: 'ID'", "See zkTool.sh drain --help."), run(2, "drain"));
        assertEquals(2, run(3, "status", "--timeout", "soon").size());
        assertTrue(run(2, "backup", "zk1:2181", "nightly").get(0).contains("nightly"));
        assertTrue(run(2, "slow", "zk1").get(0).contains("zk1"));
        assertEquals("To name servers, use --server.", run(2, "slow", "zk1").get(1));
        assertFalse(run(2, "doctor").contains("To name servers, use --server."));
    }
}
