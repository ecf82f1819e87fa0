package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.server.data.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directories in which a server may start without data. */
class DataDirectoriesTest {
    @TempDir
    Path volume;

    private Config.Builder config() {
        return Config.builder().dataDir(volume).set("datadir.autocreate", false);
    }

    private static void validate(Config config) throws IOException {
        PluginSource plugins = PluginSource.instances();
        new DataDirectory(config, plugins).check(plugins, true, DataDirectoryException::new);
    }

    private void assertRefused(Config config) {
        String reason = assertThrows(DataDirectoryException.class, () -> validate(config))
                .getMessage();
        assertTrue(reason.contains("The volume may not be mounted"), reason);
    }

    @Test
    void emptyMountPointIsNotMistakenForANewServer() throws IOException {
        assertRefused(config().build());
        for (String name : List.of("lost+found", "logs", ".snapshot")) {
            Files.createDirectory(volume.resolve(name));
        }
        Files.writeString(volume.resolve("myid"), "1");
        assertRefused(config().build());
        assertDoesNotThrow(() -> validate(Config.builder().dataDir(volume).build()));
        assertDoesNotThrow(
                () -> validate(config().set("plugin.storage", "memory").build()));
    }

    @Test
    void onlyTheDirectoryOfAStorageCountsAsData() throws IOException {
        Files.createFile(Files.createDirectory(volume.resolve("mapdb-1")).resolve("log.1"));
        Config config = Config.builder()
                .dataDir(volume)
                .set("clientPortAddress", "127.0.0.1")
                .set("plugin.storage", "memory")
                .build();
        PluginSource plugins = PluginSource.services(getClass().getClassLoader());
        assertThrows(DataDirectoryException.class, () -> ZookitServer.start(config, plugins));
        Files.move(volume.resolve("mapdb-1"), volume.resolve("backup-1"));
        ZookitServer.start(config, plugins).close();
    }

    @Test
    void theSampleDirectoryIsCreatedOnlyInAnInstallation() throws IOException {
        Path file = Files.createDirectory(volume.resolve("conf")).resolve("zoo.cfg");
        List<String> arguments = List.of(
                Files.writeString(file, "dataDir=./run/data\nclientPort=0\n").toString());
        String reason = assertThrows(DataDirectoryException.class, () -> validate(Config.read(arguments, Map.of())))
                .getMessage();
        assertTrue(reason.endsWith("Set dataDir to an absolute path."), reason);

        Files.createFile(Files.createDirectory(volume.resolve("bin")).resolve("zkServer.sh"));
        Config installed = Config.read(arguments, Map.of());
        validate(installed);
        assertEquals(volume.resolve("run/data"), installed.dataDir());
        Path earlier = Files.createDirectories(volume.resolve("bin/run/data"));
        assertEquals(earlier, Config.read(arguments, Map.of()).dataDir());
    }

    @Test
    void everyDirectoryHasToBeMounted() throws IOException {
        Path log = Files.createDirectory(volume.resolve("log"));
        assertRefused(config().set("dataLogDir", log).build());
        Files.createDirectory(log.resolve("version-2"));
        assertDoesNotThrow(() -> validate(config().set("dataLogDir", log).build()));
    }

    @Test
    void aMemberIsNotAdvisedToVoteWithoutData() throws IOException {
        Files.writeString(volume.resolve("myid"), "1");
        Config member = config().set("initLimit", 10)
                .set("syncLimit", 5)
                .set("server.1", "127.0.0.1:1:2")
                .set("server.2", "127.0.0.1:3:4")
                .build();
        String reason = assertThrows(DataDirectoryException.class, () -> validate(member))
                .getMessage();
        assertTrue(
                reason.endsWith("mkdir -p \"" + volume.resolve("version-2") + "\"") && !reason.contains("initialize"),
                reason);
    }
}
