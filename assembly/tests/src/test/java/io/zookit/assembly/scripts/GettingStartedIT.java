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

/** Follows the README's transcript and docs/start/get-started.md in a copy of the distribution, with free ports. */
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
        startServer();
        Transcript page = new Transcript(
                "README.md", command -> shell("PATH=$PWD/bin:$PATH; " + command.replace("cd run/zookit", "cd .")));
        page.runThrough("undelete");
        page.assertComplete();
    }

    @Test
    void theGuideWorksInTheArchive() throws Exception {
        Transcript page = startServer();
        exports = page.runThrough("zkCluster.sh start").text().replaceFirst("(?s).*(export [^\n]*).*", "$1");
        page.run("kill", 0);
        await("bin/zkTool.sh status | grep 'DEGRADED: 2 of 3'");
        page.run("zkTool.sh status", 1);
        page.runThrough("unset");
        page.assertComplete();
    }

    @Test
    @Tag("premerge")
    void theSampleHasTheSameDataInEveryWorkingDirectory() throws Exception {
        shell("cd ..; kit/bin/zkServer.sh start; kit/bin/zkCli.sh create /app v1; kit/bin/zkCli.sh delete /app")
                .expect(0);
        shell("cd lib; ../bin/zkTool.sh undelete /app --yes && ../bin/zkServer.sh stop")
                .expect(0, "STOPPED");

        // Releases up to 1.2.0 left the data in the working directory.
        Files.move(directory.resolve("kit/run"), directory.resolve("run"));
        shell("cd ..; kit/bin/zkServer.sh start; kit/bin/zkCli.sh get /app").expect(0, "v1");
        shell("cd lib; ../bin/zkServer.sh restart; ../bin/zkCli.sh get /app").expect(0, "STOPPED", "v1");
    }

    @Test
    @Tag("premerge")
    void theFirstServerIsNotReportedAsAMemberOfTheLocalEnsemble() throws Exception {
        startServer();
        shell("mkdir -p run/cluster/1; cp conf/zoo_sample.cfg run/cluster/1/zoo.cfg; bin/zkCluster.sh status")
                .expect(1, "does not serve clients");
        // A member that was started by hand has no pid file in that directory.
        shell("bin/zkServer.sh stop; bin/zkServer.sh start run/cluster/1/zoo.cfg")
                .expect(0);
        await("bin/zkCluster.sh status");
    }

    private Transcript startServer() throws Exception {
        Transcript page = new Transcript("docs/start/get-started.md", this::shell);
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
