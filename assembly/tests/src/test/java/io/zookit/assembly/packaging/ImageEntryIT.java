package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Logins;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the images' entry points on temporary directories, with the variables of the images that they replace. */
@Tag("premerge")
class ImageEntryIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final Path IMAGE = DISTRIBUTION.directory().resolve("image");
    private static final Path BITNAMI_RUN = IMAGE.resolve("bitnami-run.sh");

    @TempDir
    Path directory = Path.of("");

    /** Runs a command through an entry point, without switching from root, which owns the directories. */
    private Running enter(String entryPoint, Map<String, String> variables, Object... command) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("ZOO_UID", "0");
        environment.put("PATH", DISTRIBUTION.directory().resolve("bin") + ":" + System.getenv("PATH"));
        environment.put("TMPDIR", directory.toString());
        environment.putIfAbsent("ZOO_LOG_DIR", directory.resolve("logs").toString());
        List<String> words = new ArrayList<>(List.of(IMAGE.resolve(entryPoint).toString()));
        List.of(command).forEach(word -> words.add(word.toString()));
        return Running.start(directory, environment, words);
    }

    private Map<String, String> official(int port) throws Exception {
        return new HashMap<>(Map.of(
                "ZOO_CONF_DIR",
                        Files.createDirectories(directory.resolve("conf")).toString(),
                "ZOO_DATA_DIR",
                        Files.createDirectories(directory.resolve("data")).toString(),
                "ZOO_DATA_LOG_DIR",
                        Files.createDirectories(directory.resolve("datalog")).toString(),
                "ZOO_SERVERS", "server.3=127.0.0.1:%d:%d;127.0.0.1:%d".formatted(port + 1, port + 2, port),
                "ZOO_MY_ID", "3",
                "ZOO_ADMINSERVER_ENABLED", "false"));
    }

    private Map<String, String> bitnami(int port) throws Exception {
        Files.createDirectories(directory.resolve("root/zookeeper/conf"));
        Files.createDirectories(directory.resolve("volume/zookeeper/data"));
        return new HashMap<>(Map.of(
                "BITNAMI_ROOT_DIR", directory.resolve("root").toString(),
                "BITNAMI_VOLUME_DIR", directory.resolve("volume").toString(),
                "ZOOCFGDIR", directory.resolve("root/zookeeper/conf").toString(),
                "ALLOW_ANONYMOUS_LOGIN", "yes",
                "ZOO_CFG_clientPortAddress", "127.0.0.1",
                "ZOO_PORT_NUMBER", Integer.toString(port)));
    }

    @Test
    void theVariablesOfTheOfficialImageConfigureAServer() throws Exception {
        int port = Ports.free();
        Map<String, String> variables = official(port);
        variables.put("ZOO_TICK_TIME", "1500");
        variables.put("ZOO_4LW_COMMANDS_WHITELIST", "srvr, conf");
        variables.put("ZOO_CFG_EXTRA", "snapCount=5000 minSessionTimeout=4000");
        try (Running server = enter("docker-entrypoint.sh", variables, "zkServer.sh", "start-foreground")) {
            server.awaitLine(Member.READY);
            String effective = FourLetterWords.send(port, "conf");
            for (String line : List.of(
                    "dataDir=" + directory.resolve("data"),
                    "dataLogDir=" + directory.resolve("datalog"),
                    "tickTime=1500",
                    "minSessionTimeout=4000")) {
                assertTrue(effective.contains(line), () -> line + " is missing:\n" + effective);
            }
        }
        assertEquals("3\n", Files.readString(directory.resolve("data/myid")));
    }

    @Test
    void anOmittedHeapIsLeftToJava() throws Exception {
        Map<String, String> official = official(Ports.free());
        official.put("ZK_SERVER_HEAP", "omit");
        assertNoHeapOption("docker-entrypoint.sh", official);
        for (String name : List.of("ZK_SERVER_HEAP", "ZOO_HEAP_SIZE")) {
            Map<String, String> bitnami = bitnami(Ports.free());
            bitnami.put(name, "omit");
            assertNoHeapOption("bitnami-entrypoint.sh", bitnami);
        }
    }

    private void assertNoHeapOption(String entryPoint, Map<String, String> variables) throws Exception {
        variables.put("SERVER_JVMFLAGS", "");
        // The Bitnami variant prepares a server only if an argument names its run script.
        try (Running printed = enter(entryPoint, variables, "sh", "-c", "zkServer.sh print-cmd", BITNAMI_RUN)) {
            assertEquals(0, printed.exitCode(), printed::text);
            assertTrue(printed.text().contains("QuorumPeerMain"), printed::text);
            assertEquals(
                    List.of(),
                    Stream.of("-Xmx", "ErgoHeapSizeLimit")
                            .filter(printed.text()::contains)
                            .toList(),
                    printed::text);
        }
    }

    private Path initialZnodes(String... records) throws Exception {
        return Files.writeString(directory.resolve("znodes.jsonl"), """
                {"path":"/","data":null,"acl":["world:anyone:cdrwa"]}
                {"path":"/kafka","data":"first","acl":["world:anyone:cdrwa"]}
                %s
                {"zookit":"end of export"}
                """.formatted(String.join("\n", records)));
    }

    /** Steps that use the running server. */
    private interface Session {
        void run(ZooKeeper client) throws Exception;
    }

    /** Runs the official image until it has logged a line and the steps have ended. */
    private void withServer(Map<String, String> variables, int port, String line, Session steps) throws Exception {
        try (Running server = enter("docker-entrypoint.sh", variables, "start-foreground")) {
            server.awaitLine(line);
            try (Client client = Client.connect("127.0.0.1:" + port)) {
                steps.run(client.zk());
            }
        }
    }

    @Test
    void anInterruptedFirstStartCompletesTheInitialZnodesOnce() throws Exception {
        int port = Ports.free();
        Map<String, String> variables = official(port);
        // The child cannot be created, because its parent forbids that.
        variables.put(
                "ZOO_INITIAL_ZNODES",
                initialZnodes(
                                "{\"path\":\"/app\",\"data\":\"\",\"acl\":[\"world:anyone:ra\"]}",
                                "{\"path\":\"/app/child\",\"data\":\"second\",\"acl\":[\"world:anyone:cdrwa\"]}")
                        .toString());
        withServer(
                variables,
                port,
                "not applied yet.*/app/child",
                client -> client.setData("/kafka", Client.bytes("changed"), 0));
        try (Running server = enter("docker-entrypoint.sh", variables, "start-foreground")) {
            server.awaitLine(Member.READY);
            try (Client client = Client.connect("127.0.0.1:" + port)) {
                client.zk().setACL("/app", Ids.OPEN_ACL_UNSAFE, -1);
                server.awaitLine("/kafka has another value");
                assertTrue(server.text().contains("/app has another ACL"), server::text);
                assertEquals("second", Client.text(client.zk().getData("/app/child", false, null)));
                assertEquals("changed", Client.text(client.zk().getData("/kafka", false, null)));
                for (String path : List.of("/app/child", "/app", "/kafka")) {
                    client.zk().delete(path, -1);
                }
            }
        }
        // A replaced member has no record of the first start.
        Files.delete(directory.resolve("data/initial-znodes"));
        withServer(
                variables,
                port,
                "skipping",
                client -> assertEquals(List.of("zookeeper"), client.getChildren("/", false)));
        // Without its data, the server is a new ensemble.
        try (Running reset =
                Running.start(directory, Map.of(), List.of("rm", "-rf", "data/version-2", "datalog/version-2"))) {
            assertEquals(0, reset.exitCode(), reset::text);
        }
        initialZnodes();
        withServer(variables, port, "Applied the initial", client -> client.getData("/kafka", false, null));
    }

    @Test
    void anExistingEnsembleGetsNoInitialZnodes() throws Exception {
        int port = Ports.free();
        Map<String, String> variables = official(port);
        withServer(
                variables,
                port,
                Member.READY,
                client -> client.create("/old", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        variables.put("ZOO_INITIAL_ZNODES", directory.resolve("missing").toString());
        try (Running refused = enter("docker-entrypoint.sh", variables, "start-foreground")) {
            assertEquals(2, refused.exitCode(), refused::text);
        }
        variables.put("ZOO_INITIAL_ZNODES", initialZnodes().toString());
        withServer(variables, port, "skipping", client -> assertNull(client.exists("/kafka", false)));
    }

    @Test
    void theInitialZnodesLeaveTheRootOfBitnamisImageClosed() throws Exception {
        int port = Ports.free();
        Map<String, String> variables = bitnami(port);
        variables.putAll(Map.of(
                "ZOO_INITIAL_ZNODES", initialZnodes().toString(),
                "ZOO_ENABLE_AUTH", "yes",
                "ZOO_SERVER_USERS", "alice",
                "ZOO_SERVER_PASSWORDS", "secret",
                "ZOO_CLIENT_USER", "alice",
                "ZOO_CLIENT_PASSWORD", "secret"));
        try (Running server = enter("bitnami-entrypoint.sh", variables, BITNAMI_RUN)) {
            Waiting.until(
                    () -> server.text().contains("Applied the initial")
                            && server.text().contains("Only the users"),
                    server::text);
            try (Client anonymous = Client.connect("127.0.0.1:" + port)) {
                assertEquals("first", Client.text(anonymous.zk().getData("/kafka", false, null)));
                assertTrue(isClosed(anonymous));
            }
        }
    }

    @Test
    void theOfficialImageIsConfiguredForAnyCommand() throws Exception {
        Path script = DISTRIBUTION.directory().resolve("bin/zkServer.sh");
        for (List<?> command : List.<List<?>>of(List.of(), List.of("sh", "-c", "true"), List.of(script, "print-cmd"))) {
            try (Running entry = enter("docker-entrypoint.sh", official(Ports.free()), command.toArray())) {
                assertEquals(0, entry.exitCode(), entry::text);
            }
            assertTrue(Files.deleteIfExists(directory.resolve("conf/zoo.cfg")), command::toString);
            assertTrue(Files.deleteIfExists(directory.resolve("data/myid")), command::toString);
        }
    }

    @Test
    void bitnamisImageNeedsAuthenticationOrConsentToStartAServer() throws Exception {
        Map<String, String> variables = bitnami(Ports.free());
        variables.put("ALLOW_ANONYMOUS_LOGIN", "no");
        try (Running refused = enter("bitnami-entrypoint.sh", variables, BITNAMI_RUN);
                Running other = enter("bitnami-entrypoint.sh", variables, "true")) {
            assertEquals(1, refused.exitCode(), refused::text);
            assertTrue(refused.text().contains("ALLOW_ANONYMOUS_LOGIN=yes"), refused::text);
            assertEquals(0, other.exitCode(), other::text);
        }
        assertEquals(List.of(), Distribution.list(directory.resolve("root/zookeeper/conf")));
    }

    @Test
    void theLogOfAnotherStorageStaysInTheDataDirectory() throws Exception {
        Map<String, String> variables = official(Ports.free());
        Files.createDirectory(directory.resolve("data/encrypted+files"));
        Files.writeString(
                directory.resolve("data/storage-owner"),
                "owner=encrypted+files\npaths.encrypted+files=encrypted+files\n");
        try (Running script = enter("docker-entrypoint.sh", variables, "zkServer.sh", "print-cmd")) {
            assertEquals(0, script.exitCode(), script::text);
        }
        assertTrue(Files.readAllLines(directory.resolve("conf/zoo.cfg"))
                .contains("dataLogDir=" + directory.resolve("data")));
    }

    /** Creates files in the test's directory, runs the official entry point, and returns the generated zoo.cfg. */
    private List<String> configurationFor(Map<String, String> files, Object... command) throws Exception {
        Map<String, String> variables = official(Ports.free());
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(directory.resolve(file.getKey()).getParent());
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        try (Running script = enter("docker-entrypoint.sh", variables, command)) {
            script.exitCode();
        }
        return Files.readAllLines(directory.resolve("conf/zoo.cfg"));
    }

    @Test
    void aRepairKeepsTheLogDirectoryAlsoForTools() throws Exception {
        List<String> lines = configurationFor(
                Map.of("data/version-2/value.unsynced", ""), "zkTool.sh", "verify", directory.resolve("conf/zoo.cfg"));
        assertTrue(lines.contains("dataLogDir=" + directory.resolve("data")), lines::toString);
        assertFalse(Files.exists(directory.resolve("data/myid")));
    }

    @Test
    void aNewLogVolumeGetsTheDirectoryOfTheLostLog() throws Exception {
        String log = directory.toRealPath().resolve("datalog").toString();
        List<String> lines = configurationFor(
                Map.of(
                        "data/mapdb-1/dataLogDir", log,
                        "data/mapdb-1/value.committed", "",
                        "data/data.until-20260101-120000/version-2/dataLogDir", log),
                "print-cmd");
        assertTrue(lines.contains("dataLogDir=" + directory.resolve("datalog")), lines::toString);

        assertEquals(List.of(directory.resolve("datalog/mapdb-1")), Distribution.list(directory.resolve("datalog")));
    }

    @Test
    void aNewLogVolumeGetsTheDirectoryOfALostEncryptedLog() throws Exception {
        Path log = directory.toRealPath().resolve("datalog/encrypted+mapdb");
        List<String> lines = configurationFor(
                Map.of(
                        "data/encrypted+mapdb/mapdb-1/dataLogDir",
                        log.toString(),
                        "data/storage-owner",
                        "owner=encrypted+mapdb\npaths.encrypted+mapdb=encrypted+mapdb\n"),
                "print-cmd");
        assertTrue(lines.contains("dataLogDir=" + directory.resolve("datalog")), lines::toString);
        assertTrue(Files.isDirectory(log.resolve("mapdb-1")));
    }

    @Test
    void existingConfigurationOverridesEnvironmentVariables() throws Exception {
        int port = Ports.free();
        Map<String, String> variables = official(Ports.free());
        Path own = ZooCfg.write(directory.resolve("conf"), port);
        String before = Files.readString(own);
        try (Running server = enter("docker-entrypoint.sh", variables, "start-foreground")) {
            server.awaitLine(Member.READY);
            assertTrue(FourLetterWords.send(port, "srvr").contains("Mode: standalone"));
        }
        assertEquals(before, Files.readString(own));
    }

    /** Missing directories in the variables are created, but the configuration's data directory takes precedence. */
    @Test
    void apacheDataInACustomConfigurationIsServed() throws Exception {
        try (ApacheProcess apache = ApacheProcess.start(directory.resolve("own"));
                Client client = Client.connect(apache.connectString())) {
            client.zk().create("/from-apache", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        // An administrator's copy must not be mistaken for another storage.
        Path data = directory.resolve("own/data");
        Distribution.copy(data.resolve("version-2"), data.resolve("version-2.bak"));
        int port = Ports.free();
        Map<String, String> variables = official(Ports.free());
        variables.put("ZOO_DATA_DIR", directory.resolve("no folder/yet").toString());
        Files.write(
                directory.resolve("conf/zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("own/data"),
                        "clientPort=" + port,
                        "clientPortAddress=127.0.0.1",
                        "admin.enableServer=false"));
        try (Running server = enter("docker-entrypoint.sh", variables, "zkServer.sh", "start-foreground")) {
            server.awaitLine(Member.READY);
            try (Client client = Client.connect("127.0.0.1:" + port)) {
                assertTrue(client.zk().exists("/from-apache", false) != null);
            }
        }
    }

    @Test
    void missingConfigurationDirectoryFallsBackToAnotherLocation() throws Exception {
        int port = Ports.free();
        Map<String, String> variables = official(port);
        variables.put("ZOO_CONF_DIR", directory.resolve("none").toString());
        try (Running server = enter("docker-entrypoint.sh", variables, "zkServer.sh", "start-foreground")) {
            server.awaitLine(Member.READY);
            assertTrue(FourLetterWords.send(port, "srvr").contains("Mode: standalone"));
        }
        assertTrue(Files.readString(directory.resolve("zookeeper-conf/zoo.cfg")).contains("server.3=127.0.0.1:"));
    }

    @Test
    void aLogBesideItsSnapshotsStaysThere() throws Exception {
        try (Member before = Member.standalone(DISTRIBUTION, directory);
                Client client = Client.connect(before)) {
            client.zk().create("/before", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        int port = Ports.free();
        try (Running server = enter("docker-entrypoint.sh", official(port), "zkServer.sh", "start-foreground")) {
            server.awaitLine(Member.READY);
            try (Client client = Client.connect("127.0.0.1:" + port)) {
                assertTrue(client.zk().exists("/before", false) != null);
            }
        }
    }

    /** The data keeps Apache ZooKeeper's format, so that a rollback can use the same directory. */
    @Test
    void theDataFolderOfBitnamisImageIsServedInPlace() throws Exception {
        int port = Ports.free();
        Path data = directory.resolve("volume/zookeeper/data");
        try (ApacheProcess apache = ApacheProcess.start(directory.resolve("volume/zookeeper"));
                Client client = Client.connect(apache.connectString())) {
            client.zk().create("/from-apache", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        Map<String, String> variables = bitnami(port);
        variables.put(
                "ZOO_SERVER_ID_FILE",
                Files.writeString(directory.resolve("id"), "2\n").toString());
        try (Running server = enter("bitnami-entrypoint.sh", variables, BITNAMI_RUN)) {
            server.awaitLine(Member.READY);
            try (Client client = Client.connect("127.0.0.1:" + port)) {
                assertTrue(client.zk().exists("/from-apache", false) != null);
                client.zk().create("/from-zookit", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            try (Running probe = enter("bitnami-healthcheck.sh", variables)) {
                assertEquals(0, probe.exitCode(), probe::text);
            }
        }
        try (Running probe = enter("bitnami-healthcheck.sh", variables)) {
            assertEquals(1, probe.exitCode(), probe::text);
        }
        assertEquals("2\n", Files.readString(data.resolve("myid")));
        assertFalse(Files.exists(data.resolve("version-2/value.layout")));
        try (ApacheProcess again = ApacheProcess.start(directory.resolve("volume/zookeeper"));
                Client client = Client.connect(again.connectString())) {
            assertTrue(client.zk().exists("/from-zookit", false) != null);
        }
    }

    @Test
    void theUsersOfBitnamisImageLogIn() throws Exception {
        int port = Ports.free();
        Map<String, String> variables = bitnami(port);
        variables.put("ZOO_ENABLE_AUTH", "yes");
        variables.put("ZOO_SERVER_USERS", "alice,bob");
        variables.put("ZOO_SERVER_PASSWORDS", "a\\\"b;c*");
        variables.put("ZOO_CLIENT_USER", "bob");
        variables.put("ZOO_CLIENT_PASSWORD", "c*");
        variables.remove("ALLOW_ANONYMOUS_LOGIN");
        try (Logins logins = new Logins();
                Running server = enter("bitnami-entrypoint.sh", variables, "bash", "-c", "exec " + BITNAMI_RUN)) {
            server.awaitLine(Member.READY);
            String address = "127.0.0.1:" + port;
            for (Map.Entry<String, String> user :
                    Map.of("alice", "a\\\"b", "bob", "c*").entrySet()) {
                var login = logins.client(Logins.byPassword(user.getKey(), user.getValue()));
                try (Client client = Client.begin(address, login)) {
                    client.await(KeeperState.SaslAuthenticated);
                    client.zk().create("/" + user.getKey(), null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                }
            }
            try (Client stranger = Client.begin(address, logins.client(Logins.byPassword("alice", "c*")))) {
                stranger.await(KeeperState.AuthFailed);
            }
            try (Client nameless = Client.connect(address)) {
                Waiting.until(() -> isClosed(nameless), () -> "the root is closed to others\n" + server.text());
            }
            try (Running shell = enter("../bin/zkCli.sh", variables, "create", "/chroot")) {
                assertEquals(0, shell.exitCode(), shell::text);
            }
        }
        variables.put("ZOO_SERVER_PASSWORDS", "one");
        Files.delete(directory.resolve("root/zookeeper/conf/zoo.cfg"));
        Files.delete(directory.resolve("root/zookeeper/conf/zoo_jaas.conf"));
        try (Running refused = enter("bitnami-entrypoint.sh", variables, BITNAMI_RUN)) {
            assertEquals(1, refused.exitCode(), refused::text);
            assertTrue(refused.text().contains("2 users and 1 passwords"), refused.text());
        }
        variables.remove("ZOO_SERVER_USERS");
        variables.remove("ZOO_SERVER_PASSWORDS");
        try (Running refused = enter("bitnami-entrypoint.sh", variables, BITNAMI_RUN)) {
            assertEquals(1, refused.exitCode(), refused::text);
            assertTrue(refused.text().contains("No authentication is configured"), refused.text());
        }
    }

    @Test
    void bitnamisImageWorksWithoutAPlaintextPort() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        Map<String, String> variables = bitnami(0);
        variables.remove("ZOO_CFG_clientPortAddress");
        variables.putAll(Map.of(
                "ZOO_TLS_CLIENT_ENABLE", "true",
                "ZOO_TLS_PORT_NUMBER", Integer.toString(Ports.free()),
                "ZOO_CFG_secureClientPortAddress", "127.0.0.1",
                "ZOO_TLS_CLIENT_KEYSTORE_FILE",
                        keys.keyFile(keys.issue("server")).toString(),
                "ZOO_TLS_CLIENT_TRUSTSTORE_FILE", keys.authorityFile().toString(),
                "ZOO_HC_TIMEOUT", "60",
                "ZOO_ENABLE_AUTH", "yes",
                "ZOO_SERVER_USERS", "alice",
                "ZOO_SERVER_PASSWORDS", "secret"));
        try (Running server = enter("bitnami-entrypoint.sh", variables, BITNAMI_RUN)) {
            server.awaitLine("Only the users in ZOO_SERVER_USERS");
            try (Running probe = enter("bitnami-healthcheck.sh", variables)) {
                assertEquals(0, probe.exitCode(), probe::text);
            }
            try (Running anonymous = enter("../bin/zkCli.sh", variables, "ls", "/")) {
                assertTrue(anonymous.exitCode() == 1 && anonymous.text().contains("permission"), anonymous::text);
            }
        }
        assertFalse(Files.readString(directory.resolve("root/zookeeper/conf/zoo.cfg"))
                .contains("\nclientPort"));
        try (Running probe = enter("bitnami-healthcheck.sh", variables)) {
            assertEquals(1, probe.exitCode(), probe::text);
        }
    }

    @Test
    void passwordsArriveUnchangedInAFileThatOnlyItsOwnerCanRead() throws Exception {
        String password = " a\\tb\\\\c&\"$d\nsnapCount=2\\";
        Map<String, String> variables = bitnami(Ports.free());
        variables.put("ZOO_TLS_CLIENT_ENABLE", "yes");
        variables.put("ZOO_TLS_CLIENT_KEYSTORE_PASSWORD", password);
        variables.put("ZOO_CFG_ssl_trustStore_password", password);
        // An invalid value ends the server right after the file is written.
        variables.put("ZOO_TICK_TIME", "invalid");
        try (Running bitnami = enter("bitnami-entrypoint.sh", variables, BITNAMI_RUN);
                Running official = enter("docker-entrypoint.sh", official(Ports.free()), "version")) {
            assertTrue(bitnami.exitCode() != 0, bitnami::text);
            assertEquals(0, official.exitCode(), official::text);
        }
        Properties written = new Properties();
        written.load(new StringReader(Files.readString(directory.resolve("root/zookeeper/conf/zoo.cfg"))));
        assertEquals(password, written.getProperty("ssl.keyStore.password"));
        assertEquals(password, written.getProperty("ssl.trustStore.password"));
        for (String file : List.of("root/zookeeper/conf/zoo.cfg", "conf/zoo.cfg")) {
            assertEquals(
                    "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file))));
        }
    }

    private static boolean isClosed(Client client) throws Exception {
        try {
            client.zk().getChildren("/", false);
            return false;
        } catch (KeeperException.NoAuthException closed) {
            return true;
        }
    }

    @Test
    void theServersOfBitnamisImageKeepTheirIds() throws Exception {
        int election = Ports.free();
        int quorum = Ports.free();
        Map<String, String> variables = bitnami(Ports.free());
        String ports = ":" + quorum + ":" + election;
        variables.remove("ZOO_CFG_clientPortAddress");
        variables.put("ZOO_SERVER_ID", "5");
        variables.put("ZOO_SERVERS", "127.0.0.1%1$s::5,127.0.0.2%1$s::7 127.0.0.3%1$s::9".formatted(ports));
        variables.put("ZOO_CFG_snapshot_trust_empty", "true");
        // The defaults of the official image, with which the log would be deleted with the container.
        variables.put("ZOO_DATA_DIR", "/data");
        variables.put("ZOO_DATA_LOG_DIR", "/datalog");
        try (Running server = enter("bitnami-entrypoint.sh", variables, BITNAMI_RUN)) {
            server.awaitLine("ready: looking");
            try (Running probe = enter("bitnami-healthcheck.sh", variables)) {
                assertEquals(0, probe.exitCode(), "a server without a leader is not to be ended: " + probe.text());
            }
        }
        List<String> lines = Files.readAllLines(directory.resolve("root/zookeeper/conf/zoo.cfg"));
        String port = variables.get("ZOO_PORT_NUMBER");
        assertTrue(
                lines.containsAll(List.of(
                        "server.5=127.0.0.1" + ports + ";" + port,
                        "server.7=127.0.0.2" + ports + ";" + port,
                        "server.9=127.0.0.3" + ports + ";" + port,
                        "snapshot.trust.empty=true")),
                lines::toString);
        assertFalse(lines.contains("dataLogDir=/datalog"));
    }
}
