package io.zookit.cli.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.TestTools;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The help and the argument validation of the ensemble commands. No case opens a connection. */
@Tag("slow")
class EnsembleCommandsTest {
    private final StringWriter output = new StringWriter();

    private int run(String... arguments) {
        PrintWriter writer = new PrintWriter(output, true);
        return TestTools.commandLine(Map.of()).setOut(writer).setErr(writer).execute(arguments);
    }

    @Test
    void everyCommandButHelpBelongsToATask() {
        assertEquals(0, run("help"));
        String text = output.toString();
        List<String> others = text.substring(text.indexOf("Other commands:"))
                .lines()
                .filter(line -> line.matches(" {2}\\S.*"))
                .map(line -> line.strip().split(" ", -1)[0])
                .toList();
        assertEquals(List.of("help"), others);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "status --server 127.0.0.1:0                       | 3 | 127.0.0.1:0",
                "status --server 127.0.0.1:1 --every 0             | 3 | --every",
                "status --unknown                                  | 3 | --unknown",
                "move-leader --server 127.0.0.1:1 two              | 2 | Invalid server id",
                "drain 127.0.0.1:1                                 | 2 | Invalid server id",
                "drain --server 127.0.0.1:1 2 --timeout 0          | 2 | --timeout",
                "member add --server 127.0.0.1:1 server.4=zk4:2888 | 2 | Invalid server.N entry",
                "member promote --server 127.0.0.1:1 4 --weight=-1 | 2 | must not be negative",
                "purge data --member 1                             | 2 | cannot be combined with LOCATION",
                "history /a --member 1                             | 2 | --member requires --server",
                "read /a --server 127.0.0.1:1 --data data          | 2 | excludes local files",
                "undelete /a --server 127.0.0.1:1/chroot           | 2 | no chroot",
                "member                                            | 2 | subcommand"
            })
    void invalidArgumentsAreExplained(String line, int exitCode, String message) {
        assertEquals(exitCode, run(line.split(" ", -1)), output::toString);
        assertTrue(output.toString().lines().findFirst().orElseThrow().contains(message), output::toString);
    }
}
