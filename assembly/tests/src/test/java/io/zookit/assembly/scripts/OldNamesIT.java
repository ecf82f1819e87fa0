package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apache ZooKeeper's script and class names, other than those of the server and the shell. */
@Tag("premerge")
class OldNamesIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin/java").toString();

    @TempDir
    Path directory = Path.of("");

    private String script(int exitCode, String name, Object... arguments) throws InterruptedException {
        return run(exitCode, List.of(DISTRIBUTION.directory().resolve("bin").resolve(name)), arguments);
    }

    /** Runs a class from the class path, with the distribution's jars, as users do. */
    private String java(int exitCode, String classPath, String name, Object... arguments) throws InterruptedException {
        // The process has no locale, and the JDK formats a time with a space that is not ASCII.
        return run(
                exitCode,
                List.of(
                        JAVA,
                        "-XX:TieredStopAtLevel=1",
                        "-Dstdout.encoding=UTF-8",
                        "-Dslf4j.internal.verbosity=ERROR",
                        "-cp",
                        classPath,
                        name),
                arguments);
    }

    private String run(int exitCode, List<Object> command, Object... arguments) throws InterruptedException {
        List<String> words = new ArrayList<>();
        Stream.concat(command.stream(), Stream.of(arguments)).forEach(word -> words.add(word.toString()));
        try (Running run = Running.start(directory, Map.of(), words)) {
            assertEquals(exitCode, run.exitCode(), run.text());
            return run.text();
        }
    }

    private Path only(String prefix) throws Exception {
        try (Stream<Path> files = Files.list(directory.resolve("data/version-2"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .reduce((one, other) -> {
                        throw new AssertionError("one file is expected: " + one + ", " + other);
                    })
                    .orElseThrow();
        }
    }

    /** Both tools read the same file while a server writes it. */
    @Test
    void fileToolOutputMatchesApache() throws Exception {
        try (Member server = Member.standalone(DISTRIBUTION, directory, "plugin.storage=files");
                Client client = Client.connect(server)) {
            client.zk().create("/a", "hello".getBytes("UTF-8"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.zk().create("/a/b", null, Ids.READ_ACL_UNSAFE, CreateMode.EPHEMERAL);
            client.zk().setData("/a", "again".getBytes("UTF-8"), 0);
            client.zk().delete("/a/b", 0);
            String apache = System.getProperty("java.class.path");
            String theirPackage = "org.apache.zookeeper.server.";
            Path log = only("log.");
            // Zookit keeps the quote that versions before 3.10 print before a deleted path.
            // It also keeps the ordinary space that Java 17 prints before AM and PM.
            assertEquals(
                    java(0, apache, theirPackage + "persistence.TxnLogToolkit", log)
                            .replace("}\n]", "}]")
                            .replace('\u202f', ' ')
                            .replace(" delete /", " delete '/"),
                    script(0, "zkTxnLogToolkit.sh", log));
            Path snapshot = only("snapshot.");
            List<String> theirs = java(0, apache, theirPackage + "SnapshotFormatter", snapshot)
                    .lines()
                    .filter(line -> !line.startsWith("ZNode Details"))
                    .sorted()
                    .toList();
            List<String> ours = script(0, "zkSnapShotToolkit.sh", snapshot)
                    .lines()
                    .filter(line -> !line.startsWith("ZNode Details"))
                    .sorted()
                    .toList();
            assertEquals(theirs, ours);
            assertEquals(
                    java(0, apache, theirPackage + "SnapshotRecursiveSummary", snapshot, "/zookeeper", "1"),
                    script(0, "zkSnapshotRecursiveSummaryToolkit.sh", snapshot, "/zookeeper", "1"));
            String compared =
                    script(0, "zkSnapshotComparer.sh", "-l", snapshot, "-r", snapshot, "-b", "0", "-n", "0", "-d");
            assertTrue(compared.contains("All layers compared."), compared);
            assertFalse(compared.contains(" found "), compared);

            String lib = DISTRIBUTION.lib() + "/*";
            Path data = directory.resolve("data");
            java(0, lib, theirPackage + "PurgeTxnLog", data, data, "-n", "3");
            java(1, lib, theirPackage + "PurgeTxnLog", data, "-n", "2");
            assertEquals(
                    "super:secret->super:lK75jTNcA+U9vtVEw5vB51mj/w4=",
                    java(0, lib, theirPackage + "auth.DigestAuthenticationProvider", "super:secret"));
            String word = java(
                    0, lib, "org.apache.zookeeper.client.FourLetterWordMain", "127.0.0.1", server.clientPort(), "srvr");
            assertTrue(word.contains("Mode: standalone"), word);
        }
    }

    @Test
    void dataDirectoriesArePreparedOnce() throws Exception {
        Path configuration = ZooCfg.write(directory, Ports.free());
        Path data = directory.resolve("data");
        script(0, "zkServer-initialize.sh", "--configfile=" + configuration, "--myid=7");
        assertEquals("7\n", Files.readString(data.resolve("myid")));
        assertTrue(Files.exists(data.resolve("initialize")) && Files.isDirectory(data.resolve("version-2")));

        Path kept =
                Files.writeString(Files.createDirectory(data.resolve("mapdb-1")).resolve("log.0000000000000001"), "");
        String refused = script(1, "zkServer-initialize.sh", "--configfile", configuration);
        assertTrue(refused.contains("already exists at " + data), refused);
        assertTrue(Files.exists(kept));
        List<Path> copies = new ArrayList<>();
        for (String name : List.of(
                "version-2.bak",
                "backup-1",
                "old-version-2",
                "version-2-1",
                "mapdb-1.until-20260101-120000",
                "copy-20260101")) {
            copies.add(
                    Files.writeString(Files.createDirectory(data.resolve(name)).resolve("log.1"), ""));
        }
        script(0, "zkServer-initialize.sh", "--force", "--configfile", configuration);
        assertFalse(Files.exists(kept) || Files.exists(data.resolve("myid")));
        for (Path copy : copies) {
            assertTrue(Files.exists(copy), () -> copy + " was no storage's, and is gone");
        }

        script(1, "zkServer-initialize.sh", "--myid", "256", "--force", "--configfile", configuration);
        script(1, "zkServer-initialize.sh", "-h");
        script(1, "zkServer-initialize.sh", "--configfile", directory.resolve("none.cfg"));
    }

    @Test
    void theDataOfOtherStoragesIsFoundThroughItsRecord() throws Exception {
        Path configuration = ZooCfg.write(directory, Ports.free());
        Path stored = Files.createDirectories(directory.resolve("data/encrypted+mapdb/mapdb-1"));
        Path copy = Files.createDirectories(directory.resolve("data/encrypted+mapdb-copy"));
        Path record = Files.writeString(directory.resolve("data/storage-owner"), "owner=own\npaths.own=\n");
        String refused = script(1, "zkServer-initialize.sh", "--force", "--configfile", configuration);
        assertTrue(refused.contains("belongs to the storage engine own"), refused);

        Files.writeString(record, "owner=encrypted+mapdb\npaths.encrypted+mapdb=absent/encrypted+mapdb\n");
        refused = script(1, "zkServer-initialize.sh", "--configfile", configuration);
        assertTrue(refused.contains("already exists"), refused);
        script(0, "zkServer-initialize.sh", "--force", "--configfile", configuration);
        assertFalse(Files.exists(stored) || Files.exists(record));
        assertTrue(Files.exists(copy));
    }

    @Test
    void filesCreatedByRootBelongToTheServerUser() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs to be root");
        Path configuration = ZooCfg.write(directory, Ports.free());
        var user = directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        Files.setOwner(directory, user);
        script(0, "zkServer-initialize.sh", "--configfile", configuration, "--myid", 1);
        for (String name : List.of("data", "data/myid", "data/version-2", "data/initialize")) {
            assertEquals(user, Files.getOwner(directory.resolve(name)), name);
        }
    }

    @Test
    void dataOfARunningServerIsRefused() throws Exception {
        try (Member server = Member.standalone(DISTRIBUTION, directory)) {
            String refused =
                    script(1, "zkServer-initialize.sh", "--force", "--configfile", directory.resolve("zoo.cfg"));
            assertTrue(refused.contains("stop it first"), refused);
            refused = script(1, "zkServer-initialize.sh", "--force", "--configfile", "zoo.cfg");
            assertTrue(refused.contains("stop it first"), refused);
            // Simulates a member without a leader, which does not respond on its port.
            Files.writeString(directory.resolve("silent.cfg"), "dataDir=data\nclientPort=1\n");
            refused = script(1, "zkServer-initialize.sh", "--force", "--configfile", "silent.cfg");
            assertTrue(refused.contains("is in use by another server"), refused);
            assertTrue(FourLetterWords.send(server.clientPort(), "srvr").contains("Mode: standalone"));
        }
    }
}
