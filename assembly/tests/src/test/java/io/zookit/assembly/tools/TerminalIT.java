package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs zkCli.sh on a pseudo-terminal that the program {@code script} provides. */
@Tag("premerge")
class TerminalIT {
    private static final Path SCRIPT = Path.of("/usr/bin/script");
    private static final int MANY = 25;
    private static final int POLLS_BETWEEN = 100;
    /** Matches terminal control sequences. */
    private static final Pattern CONTROL = Pattern.compile("\u001b(\\[[?0-9;>=]*[a-zA-Z]|[=>])");

    @TempDir
    Path directory = Path.of("");

    @Test
    void commandsAreCompletedAndLargeDeletionsNeedConfirmation() throws Exception {
        assumeTrue(Files.isExecutable(SCRIPT), "there is no " + SCRIPT + " to play a terminal");
        try (Member server = Member.standalone(Distribution.built(), directory);
                Client client = Client.connect(server);
                Running terminal = terminal(server, "C")) {
            client.zk().create("/terminal", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (int i = 0; i < MANY; i++) {
                client.zk().create("/terminal/n" + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            // The first line arrives before the first prompt, and the others are pasted.
            terminal.type("create /early\n");
            terminal.type("\u001b[200~create /first 1\raddauth digest ann:secret\rcreate /second 2\r\u001b[201~\n");
            Waiting.until(() -> client.zk().exists("/second", false) != null, terminal::text);
            assertNotNull(client.zk().exists("/early", false));
            assertEquals("1", Client.text(client.zk().getData("/first", false, null)));
            typeUntil(terminal, "pwd\n", "/");
            assertTrue(terminal.text().contains("[zk: " + server.connectString() + "(CONNECTED) 4] "), terminal::text);
            terminal.type("cd /term\t\n");
            typeUntil(terminal, "pwd\n", "/terminal");
            typeUntil(terminal, "stat n7\t\n", "numChildren = 0");

            byte[] title = "\u001b]0;title\u0007".getBytes(StandardCharsets.UTF_8);
            client.zk().create("/terminal/two words", title, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            typeUntil(terminal, "get tw\t\n", "\\u001b]0;title\\u0007");

            terminal.type("deleteall /terminal\n");
            typeUntil(terminal, "n\n", "Nothing was changed.");
            assertNotNull(client.zk().exists("/terminal/n7", false));
            terminal.type("deleteall /terminal\n");
            terminal.type("y\n");
            Waiting.until(
                    () -> client.zk().exists("/terminal", false) == null, () -> "all is deleted:\n" + terminal.text());
            terminal.type("quit\n");
            assertEquals(0, terminal.exitCode());
            String history = Files.readString(directory.resolve(".zkcli_history"));
            assertTrue(history.contains("create /second 2") && !history.contains("secret"), history);
        }
    }

    /** The terminal sends GBK. With another locale, the old value must remain. */
    @ParameterizedTest
    @CsvSource({"zh_CN.GBK, 杭州", "C, old"})
    void typedTextIsStoredIntactOrRefused(String locale, String stored) throws Exception {
        assumeTrue(
                Files.isExecutable(SCRIPT) && Files.exists(Path.of("/usr/share/i18n/charmaps/GBK.gz")),
                "needs script and locales");
        ToolRun.of(directory, Map.of(), List.of("localedef", "-f", "GBK", "-i", "C", "./zh_CN.GBK"))
                .expect(0);
        try (Member server = Member.standalone(Distribution.built(), directory);
                Client client = Client.connect(server);
                Running terminal = terminal(server, locale)) {
            client.zk().create("/city", Client.bytes("old"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            typeUntil(terminal, "pwd\n", "/");
            terminal.type("set /city 杭州\n".getBytes(Charset.forName("GBK")));
            typeUntil(terminal, "stat /city\n", "numChildren = 0");
            assertEquals(stored, Client.text(client.zk().getData("/city", false, null)));
        }
    }

    private Running terminal(Member server, String locale) {
        String zkCli = Distribution.built().directory().resolve("bin/zkCli.sh").toString();
        return Running.start(
                directory,
                Map.of(
                        "TERM",
                        "xterm",
                        "LOCPATH",
                        directory.toString(),
                        "LC_ALL",
                        locale,
                        "HOME",
                        directory.toString()),
                List.of(
                        SCRIPT.toString(),
                        "-qec",
                        "stty cols 200 rows 50; exec '" + zkCli + "' -server " + server.connectString(),
                        "/dev/null"));
    }

    /** Repeats the input after two seconds without a response, because a prompt is no detectable line. */
    private static void typeUntil(Running terminal, String line, String answer) throws Exception {
        AtomicInteger polls = new AtomicInteger();
        Waiting.until(
                () -> {
                    if (polls.getAndIncrement() % POLLS_BETWEEN == 0) {
                        terminal.type(line);
                    }
                    return terminal.text()
                            .lines()
                            .anyMatch(each ->
                                    CONTROL.matcher(each).replaceAll("").strip().equals(answer));
                },
                () -> answer + " is printed:\n" + terminal.text());
    }
}
