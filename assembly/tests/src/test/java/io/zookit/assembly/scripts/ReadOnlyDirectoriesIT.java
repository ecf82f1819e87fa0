package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Directories that the user of a server or a tool cannot write. */
@EnabledOnOs(OS.LINUX)
class ReadOnlyDirectoriesIT {
    private final Distribution distribution = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    /** Root obeys the modes of its files only without its capabilities. */
    private List<String> unprivileged(String script, String... arguments) {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all"));
        }
        command.add(distribution.directory().resolve("bin").resolve(script).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    @Test
    void theServerNeedsOnlyItsLogFolderAndTheToolsNoWriteAccess() throws Exception {
        Path log = Files.createDirectories(directory.resolve("log/version-2")).getParent();
        assertTrue(log.toFile().setWritable(false, false));
        int port = Ports.free();
        String file = ZooCfg.write(directory, port, "dataLogDir=" + log).toString();
        try (Running server =
                Running.start(directory, Map.of(), unprivileged("zkServer.sh", "start-foreground", file))) {
            server.awaitLine(Member.READY);
            try (Client client = Client.connect("127.0.0.1:" + port)) {
                client.zk().create("/kept", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
        ToolRun.of(directory, Map.of(), List.of("chmod", "-R", "a-w", "data", "log"))
                .expect(0);
        ToolRun.of(directory, Map.of(), unprivileged("zkTool.sh", "dump", file)).expect(0, "/kept");
        ToolRun.of(directory, Map.of(), unprivileged("zkTool.sh", "convert", file, "mapdb:copy"))
                .expect(0, "5 znodes");
    }

    /** A restore by another user leaves such a folder. Only the record of the owner then shows which storage the server has. */
    @Test
    void aServerDoesNotStartEmptyBesideDataThatItCannotList() throws Exception {
        String file = ZooCfg.write(directory, Ports.free()).toString();
        Path folder = Files.createDirectories(directory.resolve("data/version-2"));
        Files.createFile(folder.resolve("log.0000000000000001"));
        Files.writeString(folder.resolveSibling("storage-owner"), "exclusive=mapdb\nowner=mapdb\n");
        String cause = folder + ". Change its owner or mode.";

        Files.setPosixFilePermissions(folder, Set.of());
        try {
            ToolRun.of(directory, Map.of(), unprivileged("zkTool.sh", "check-config", file))
                    .expect(2, cause);
            ToolRun.of(directory, Map.of(), unprivileged("zkTool.sh", "verify", file))
                    .expect(3, cause);
            ToolRun.of(directory, Map.of(), unprivileged("zkServer.sh", "start-foreground", file))
                    .expect(3, cause);
        } finally {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
        assertTrue(Files.notExists(folder.resolveSibling("mapdb-1")));
    }
}
