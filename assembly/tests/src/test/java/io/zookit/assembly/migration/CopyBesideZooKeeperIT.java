package io.zookit.assembly.migration;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A copy of a running ZooKeeper's data has that server's client port in its configuration. */
@EnabledOnOs(OS.LINUX)
class CopyBesideZooKeeperIT {
    @TempDir
    Path directory;

    @Test
    void theCopyCanBeChangedButNotTheServersFiles() throws Exception {
        try (ApacheProcess server = ApacheProcess.start(directory, "preAllocSize=64")) {
            convert("data", server).expect(3, "the client port", "is in use");

            Client.connect(server.connectString()).close();
            // The links simulate a container's volume, in which the same files have other paths.
            ToolRun.of(directory, Map.of(), List.of("sh", "-ec", "cp -a data copy; cp -al data linked"))
                    .expect(0);
            convert("data", server).expect(3, "has its log open");
            convert("linked", server).expect(3, "the client port", "is in use");
            convert("copy", server).expect(0, "compared");
        }
    }

    private ToolRun convert(String dataDir, ApacheProcess server) throws Exception {
        Files.write(
                directory.resolve("tool.cfg"),
                List.of("dataDir=" + directory.resolve(dataDir), "clientPort=" + server.port()));
        return ToolRun.tool(directory, Map.of(), "convert", "files:tool.cfg", "mapdb:tool.cfg");
    }
}
