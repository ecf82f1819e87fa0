package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletionNotesTest {
    @TempDir
    Path root = Path.of("");

    private String notes(String dataDir) throws IOException {
        Config config = Config.builder()
                .set("dataDir", root.toRealPath().resolve(dataDir))
                .build();
        return DeletionNotes.of(config, root.toRealPath()).stream()
                .map(Problem::message)
                .collect(Collectors.joining());
    }

    @Test
    void namesWhatThePurgeOfAnInstalledPackageDeletes() throws IOException {
        assertEquals("", notes("var/lib/zookeeper"));
        Files.createFile(
                Files.createDirectories(root.resolve("var/lib/dpkg/info")).resolve("zookeeper.postrm"));
        assertTrue(notes("var/lib/zookeeper/data").startsWith("apt purge zookeeper would delete"));
        assertEquals("", notes("var/lib/zookeeper-data"));

        Path myid = Files.createFile(Files.createDirectories(root.resolve("etc/zookeeper/conf_example"))
                .resolve("myid"));
        Files.createSymbolicLink(Files.createDirectory(root.resolve("moved")).resolve("myid"), myid);
        assertTrue(notes("moved").contains("moved/myid"));
    }

    @Test
    void namesZooKeepersDefaultDirectory() throws IOException {
        assertTrue(notes("tmp/zookeeper").startsWith("a reboot may delete"));
    }
}
