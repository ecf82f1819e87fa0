package io.zookit.assembly.scripts;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Transcript;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the README and docs/start/get-started.md in a copy of the distribution, with free ports. */
@Timeout(600)
class GettingStartedIT {
    @TempDir
    Path directory = Path.of("");

    private final int port = Ports.freeSequence(12);
    private String exports = "";

    @BeforeEach
    void install() throws IOException {
        Path sample = Distribution.built()
                .copyTo(directory.resolve("kit"))
                .directory()
                .resolve("conf/zoo_sample.cfg");
        Files.writeString(
                sample,
                Files.readString(sample).replace("=2181", "=" + port) + "admin.serverPort=" + (port + 9) + "\n");
    }

    @AfterEach
    void stopDaemons() throws Exception {
        shell("bin/zkCluster.sh kill; bin/zkServer.sh stop");
    }

    @Test
    @Tag("premerge")
    void theReadmeWorksInTheArchive() throws Exception {
        Transcript page = startServer("README.md");
        page.runThrough("undelete");
        page.assertComplete();
    }

    @Test
    void theGuideWorksInTheArchive() throws Exception {
        Transcript page = startServer("docs/start/get-started.md");
        exports = page.runThrough("zkCluster.sh start").text().replaceFirst("(?s).*(export [^\n]*).*", "$1");
        page.run("kill", 0);
        await("bin/zkTool.sh status | grep 'DEGRADED: 2 of 3'");
        page.run("zkTool.sh status", 1);
        page.runThrough("zkCluster.sh stop");
        page.assertComplete();
    }

    private Transcript startServer(String name) throws Exception {
        Transcript page = new Transcript(name, this::shell);
        page.run("zkServer.sh start", 0);
        await("bin/zkServer.sh status");
        return page;
    }

    private void await(String command) throws Exception {
        Waiting.until(() -> shell(command).exitCode() == 0, () -> command);
    }

    private ToolRun shell(String command) throws Exception {
        String ports = " --client-port %d --quorum-port %d --election-port %d --admin-port %d"
                .formatted(port, port + 3, port + 6, port + 9);
        return ToolRun.of(
                directory.resolve("kit"),
                Map.of("ZOO_CLASS_ARCHIVE", "none"),
                List.of(
                        "bash",
                        "-c",
                        exports + "\n"
                                + command.replace(
                                                "zkCli.sh",
                                                exports.isEmpty() ? "zkCli.sh -server localhost:" + port : "zkCli.sh")
                                        .replaceFirst("zkCluster.sh start$", "$0" + ports)));
    }
}
