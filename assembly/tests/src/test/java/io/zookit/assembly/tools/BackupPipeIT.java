package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups through standard input and output. */
@Tag("premerge")
class BackupPipeIT {
    @TempDir
    Path directory = Path.of("");

    private ToolRun shell(Member server, String commands) throws Exception {
        Map<String, String> variables = Map.of(
                "TOOL",
                Distribution.built().directory().resolve("bin/zkTool.sh").toString(),
                "SERVER",
                server.connectString(),
                "TMPDIR",
                directory.resolve("tmp").toString());
        return ToolRun.of(directory, variables, List.of("bash", "-euo", "pipefail", "-c", commands));
    }

    @Test
    void aBackupPassesThroughAPipeAndFailuresShowInTheExitCode() throws Exception {
        try (Member server = Member.standalone(Distribution.built(), directory.resolve("server"));
                Client client = Client.connect(server)) {
            client.zk().create("/app", Client.bytes("value"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            shell(server, "$TOOL backup --server $SERVER -").expect(3, "Set TMPDIR");
            Path temporary = Files.createDirectory(directory.resolve("tmp"));

            shell(server, "$TOOL backup --server $SERVER - | tee saved | $TOOL restore - --server $SERVER --path /copy")
                    .expect(0, "2 znodes created");

            assertEquals("value", Client.text(client.zk().getData("/copy/app", false, null)));
            shell(server, "$TOOL verify - < saved").expect(0, "backup: valid");
            shell(server, "head -c 100 saved | $TOOL restore - --server $SERVER --path /cut")
                    .expect(3, "truncated");
            assertNull(client.zk().exists("/cut", false));
            shell(server, "$TOOL backup --server $SERVER - 1< saved").expect(3, "incomplete");
            assertEquals(List.of(), Distribution.list(temporary));
        }
    }
}
