package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tools through their scripts, with the distribution's plugins. */
class ToolIT {
    private static final Distribution DISTRIBUTION = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    private Running run(int exitCode, String script, String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(DISTRIBUTION.directory().resolve("bin").resolve(script).toString());
        command.addAll(List.of(arguments));
        try (Running tool = Running.start(directory, Map.of(), command)) {
            assertEquals(exitCode, tool.exitCode(), tool.text());
            return tool;
        }
    }

    @Test
    void theToolsReportTheVersion() throws Exception {
        String version = "version: " + System.getProperty("zookit.version");
        for (String command : List.of("zkTool.sh -V", "zkTool.sh member add --version", "zkTool.sh dump -V")) {
            String[] words = command.split(" ", -1);
            String text =
                    run(0, words[0], Arrays.copyOfRange(words, 1, words.length)).text();
            assertTrue(text.contains(version), command + ": " + text);
        }
        String shell = run(0, "zkCli.sh", "-server", "127.0.0.1:" + Ports.free(), "version")
                .text();
        assertTrue(shell.contains(version), shell);
    }

    @Test
    void theEnsembleCommandsKeepTheUsersClassPath() throws Exception {
        List<String> command =
                List.of(DISTRIBUTION.directory().resolve("bin/zkTool.sh").toString(), "status", "--help");
        try (Running tool = Running.start(
                directory, Map.of("CLIENT_JVMFLAGS", "-cp login.jar -XshowSettings:properties"), command)) {
            assertEquals(0, tool.exitCode(), tool.text());
            assertTrue(tool.text().contains("java.class.path = login.jar"), tool.text());
        }
    }

    @Test
    void aConfigurationIsCheckedWithoutStartingAnything() throws Exception {
        Path good = ZooCfg.write(directory, 2181);
        assertTrue(run(0, "zkTool.sh", "check-config", good.toString()).text().contains("would start"));
        Path bad = ZooCfg.write(directory, 2181, "plugin.storage=rocks", "tickTimes=1", "syncLimit=x");
        String text = run(2, "zkTool.sh", "check-config", bad.toString()).text();
        assertTrue(text.contains("zoo.cfg:7 plugin.storage=rocks"), text);
        assertTrue(text.contains("zoo.cfg:8 tickTimes=***: unknown key"), text);
        assertTrue(text.contains("zoo.cfg:9 syncLimit=x"), text);
        assertTrue(!Files.exists(directory.resolve("data")), "nothing was written");
    }

    @Test
    void dataOfAnotherStorageIsFoundExplainedConvertedAndServed() throws Exception {
        try (Member server = Member.standalone(DISTRIBUTION, directory, "plugin.storage=files");
                Client client = Client.connect(server)) {
            client.zk().create("/kept", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            String running = run(
                            0,
                            "zkTool.sh",
                            "check-config",
                            directory.resolve("zoo.cfg").toString())
                    .text();
            assertTrue(running.contains("a server would start"), running);
        }
        Path configuration = ZooCfg.write(directory, Ports.free());
        try (Running refused = Member.refused(DISTRIBUTION, directory, "plugin.storage=mapdb")) {
            assertEquals(3, refused.exitCode(), refused.text());
            assertTrue(refused.text().contains("zkTool.sh convert files:PATH/zoo.cfg PATH/zoo.cfg"), refused.text());
        }
        String found =
                run(2, "zkTool.sh", "check-config", configuration.toString()).text();
        assertTrue(found.contains("ERROR") && found.contains("version-2"), found);

        run(0, "zkTool.sh", "convert", "files:" + configuration, configuration.toString());
        run(0, "zkTool.sh", "check-config", configuration.toString());
        run(0, "zkCleanup.sh", "--config", directory.toString(), "-n", "3");
        try (Member server = Member.standalone(DISTRIBUTION, directory);
                Client client = Client.connect(server)) {
            assertTrue(client.zk().exists("/kept", false) != null, "the znode has moved to the other storage");
        }
    }
}
