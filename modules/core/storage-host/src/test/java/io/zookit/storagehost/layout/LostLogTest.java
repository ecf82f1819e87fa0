package io.zookit.storagehost.layout;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostLogTest {
    @TempDir
    Path directory;

    private boolean hasLostLog(int serverId) throws IOException {
        Files.writeString(directory.resolve("data/myid"), Integer.toString(serverId));
        String root = directory.toString().replace('\\', '/');
        Path file = Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + root + "/data",
                        "dataLogDir=" + root + "/log",
                        "plugin.storage=files",
                        "initLimit=10",
                        "syncLimit=5",
                        "server.1=a:1:2",
                        "server.2=b:1:2",
                        "server.3=c:1:2:observer"));
        return new LostLog(Config.read(List.of(file.toString()), Map.of()))
                .ofApache()
                .isPresent();
    }

    @Test
    void anObserverOfZooKeeperNeedsItsLogFolderButNoLog() throws IOException {
        Path folder = Files.createDirectories(directory.resolve("data/version-2"));
        for (String name : List.of("acceptedEpoch", "snapshot.0", "snapshot.100000003", "snapshot.100000006")) {
            Files.createFile(folder.resolve(name));
        }
        Path logFolder = Files.createDirectories(directory.resolve("log/version-2"));
        assertFalse(hasLostLog(3));
        assertTrue(hasLostLog(1));

        Files.delete(logFolder);
        assertTrue(hasLostLog(3));
    }
}
