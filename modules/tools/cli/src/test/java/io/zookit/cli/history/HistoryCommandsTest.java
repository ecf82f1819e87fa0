package io.zookit.cli.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.backup.BackupReader;
import io.zookit.cli.TestTools;
import io.zookit.history.Moment;
import io.zookit.json.JsonReader;
import io.zookit.model.Acl;
import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The history commands that need no running server. */
@Tag("slow")
final class HistoryCommandsTest {
    @TempDir
    Path directory = Path.of("");

    private LogWriter log;

    @BeforeEach
    void open() {
        log = new LogWriter(directory);
        log.write(new Txn.CreateSession(10_000));
    }

    @AfterEach
    void close() {
        log.close();
    }

    private String run(int exitCode, Object... arguments) {
        log.storage.log().sync();
        StringWriter text = new StringWriter();
        CommandLine line = TestTools.commandLine(Map.of("zookit.config", directory.toString()));
        line.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
        int actual = line.execute(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
        assertEquals(exitCode, actual, text::toString);
        return text.toString();
    }

    @Test
    void historyPrintsTimeZxidSessionOperationAndDiff() {
        log.create("/app", "a=1\nb=2");
        log.set("/app", "a=1\nb=3");
        log.write(new Txn.SetAcl("/app", Acl.READ_UNSAFE, 1));
        assertEquals(
                List.of(
                        "2023-11-14T22:13:20.030Z 0x100000003 session 0x12 setData /app (version 1, 7 bytes)",
                        "    @@ -1,2 +1,2 @@",
                        "     a=1",
                        "    -b=2",
                        "    +b=3",
                        "2023-11-14T22:13:20.040Z 0x100000004 session 0x12 setACL /app (version 1, 7 bytes)",
                        "    ACL -world:anyone:cdrwa",
                        "    ACL +world:anyone:r",
                        "2 changes. History reaches from zxid 0x0 (2023-11-14T22:13:20.010Z) to zxid 0x100000004"
                                + " (2023-11-14T22:13:20.040Z)."),
                run(0, "history", "/app", "--since", "2023-11-14T22:13:20.030Z")
                        .lines()
                        .toList());
        assertTrue(run(2, "history", "/app", "--since", "2999-01-01").contains("in the future"));
        assertTrue(run(0, "history", "/app", "--session", "0x13").startsWith("0 changes."));
    }

    @Test
    void dataCannotControlTheTerminalOrForgeLines() {
        String hostile = "\u001b[2J\r\"\\\t" + (char) 0x202e + (char) 0x9b + "\n1 change. History";
        log.create("/app", hostile);
        log.set("/app", new byte[] {0, -1, 27});
        for (String text : List.of(
                run(0, "history", "/app"),
                run(0, "history", "/app", "--json"),
                run(0, "read", "/app", "--at", "0x100000002"),
                run(0, "read", "/app"))) {
            assertFalse(text.matches("(?s).*[\\x00-\\x08\\x0b-\\x1f\\x9b\\x{202e}].*"), text);
            assertFalse(text.contains("\n1 change."), text);
        }
        Map<?, ?> binary = (Map<?, ?>) JsonReader.read(
                run(0, "history", "/app", "--json").lines().toList().get(1));
        assertEquals(true, binary.get("binary"));
        assertTrue(((List<?>) binary.get("diff")).contains("+00 ff 1b"), binary::toString);
    }

    @Test
    void theAdviceForTruncatingALogCanBeFollowed() throws IOException {
        long zxid = log.create("/app", "1");
        log.delete("/app");
        Path file = directory.resolve("version-2/log.0000000100000001");
        List<String> advice = run(1, "log", "-c", "-z", Zxid.text(zxid), file)
                .lines()
                .filter(line -> line.contains("zkTool.sh ") && !line.contains("HOST"))
                .toList();
        assertEquals(2, advice.size());
        Path backup = directory.resolve("state.zkb");
        for (String line : advice) {
            run(0, (Object[]) line.replaceFirst(".*zkTool.sh ", "")
                    .replace("state.zkb", backup.toString())
                    .split(" "));
        }
        assertEquals(zxid, BackupReader.verify(backup).zxid());
        assertEquals(1, BackupReader.verify(backup).dataBytes());
        assertTrue(run(2, "export", "/", backup).contains("exists"));
    }

    @Test
    void mistakesAreNamed() throws IOException {
        log.create("/app", "1");
        assertTrue(run(2, "history").contains("PATH"));
        assertTrue(run(2, "history", "app").contains("does not start with /"));
        assertTrue(run(2, "read", "/app", "--at", "noon").contains("10m"));
        assertTrue(run(1, "read", "/app", "--at", "0x100000001").contains("did not exist"));
        assertTrue(run(1, "read", "/app", "--at", "0x200000001").contains("History reaches"));
        assertTrue(run(2, "undelete", "/app").contains("--server"));
        assertTrue(run(3, "history", "/app", "--data", "files:" + directory).contains("no data"));
        Path cutShort = Files.writeString(directory.resolve("log.1"), "ZKLG");
        assertTrue(run(1, "log", cutShort).contains("file header is truncated"));
    }

    private void loseSettings() {
        List.of("/app", "/app/jobs", "/app/settings", "/app/settings/a").forEach(path -> log.create(path, ""));
        log.delete("/app/settings/a");
        log.delete("/app/settings");
        log.session = 0x99;
    }

    @Test
    void aBusyQueueDoesNotHideALostSubtree() {
        loseSettings();
        for (int job = 0; job < 10_100; job++) {
            log.create("/app/jobs/" + job, "");
            // One worker also produces jobs, so each of its deletes is a deletion. The other makes one long series.
            log.session = job % 200 == 0 ? 0x77 : 0x99;
            log.delete("/app/jobs/" + job);
            log.session = 0x99;
        }
        List<String> lines = run(0, "undelete", "--list").lines().toList();
        assertEquals(5, lines.size(), lines::toString);
        assertTrue(lines.get(0).endsWith(" 2 znodes /app/settings"), lines::toString);
        assertTrue(lines.get(1).endsWith(" 51 znodes /app/jobs"), lines::toString);
        assertTrue(lines.get(3).startsWith("10048 more deletions of 10048 znodes below /app/jobs"), lines::toString);
        assertTrue(run(1, "undelete", "--list", "--ungrouped").contains("lacks 51 deletions"));

        long longSeries = Long.decode(lines.get(1).split(" ", -1)[2]);
        assertEquals(
                51,
                log.history().deletion("/app", longSeries, 10_000).deletion().znodes());
        String advice = assertThrows(RuntimeException.class, () -> log.history().lastDeletion("/app", null, 10_000))
                .getMessage();
        assertTrue(advice.endsWith("undelete --list /app") && !advice.contains("--deleted-since"), advice);
        log.delete("/app/jobs");
        log.delete("/app");
        String notes = log.history().lastDeletion("/app", null, 10_000).notes().toString();
        assertTrue(notes.contains("finished jobs") && !notes.contains("--deleted-since"), notes);
    }

    @Test
    void aTruncatedListKeepsTheLostSubtreeAndIsReported() {
        loseSettings();
        for (int job = 0; job < 10_010; job++) {
            log.create("/app/jobs/" + job, "");
            log.create("/app/jobs/" + job + "/claim", "");
            log.delete("/app/jobs/" + job + "/claim");
        }
        String text = run(1, "undelete", "--list");
        assertTrue(text.lines().findFirst().orElseThrow().endsWith("/app/settings"));
        assertTrue(text.contains("lacks 11 deletions"));
    }

    @Test
    void theStateBeforeTheFirstZxidOfAnEpochIsTheLastOfThePreviousOne() {
        long good = log.create("/app", "good");
        log.beginEpoch();
        Moment mistake = Moment.ofZxid(log.set("/app", "bad"));
        assertEquals(
                good,
                log.history()
                        .read("/app", true, mistake.previous())
                        .znodes()
                        .get("/app")
                        .stat()
                        .mzxid());
        assertTrue(run(2, "recover", "/app", "--at", "1m", "--before", "1m").contains("one of"));
    }
}
