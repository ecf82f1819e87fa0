package io.zookit.assembly.plugins;

import static io.zookit.assembly.fixture.ToolRun.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.InvalidACLException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Roll out, upgrade and remove a plugin" of docs/extend/plugins.md, on three members with an installation each. */
class PluginRolloutIT {
    private static final String[] SELECTED = {"plugin.auth=world,ip,digest,super,badge", "auth.badge.file=conf/badges"};
    private static final int HEALTHY = 0;
    private static final int DEGRADED = 1;

    @TempDir
    Path directory = Path.of("");

    private final List<Distribution> kits = new ArrayList<>();
    private Ensemble ensemble;

    @BeforeEach
    void startEnsemble() throws Exception {
        ensemble = Ensemble.ofOurs(directory, 3);
        for (Member member : ensemble.members()) {
            Distribution kit = Distribution.built().copyTo(directory.resolve("kit-" + member.id()));
            Files.writeString(kit.directory().resolve("conf/badges"), "open-sesame=alice\n");
            kits.add(kit);
            member.runs(kit);
        }
        ensemble.startAll();
    }

    @AfterEach
    void stopEnsemble() throws Exception {
        ensemble.close();
    }

    @Test
    void statusFollowsTheRolloutUpgradeAndRemovalOfAGeneratedPlugin() throws Exception {
        String repository = Maven.source()
                .resolve("assembly/repository/target/repository")
                .normalize()
                .toString();
        ToolRun.tool(directory, Map.of(), "plugin", "new", "auth", "badge", "--repository", repository)
                .expect(0);
        Path project = directory.resolve("auth-badge");
        Maven maven = Maven.empty(directory.resolve("maven/repository"));
        maven.run(0, project, "package", "-Dmaven.test.skip");

        awaitStatus(HEALTHY, "-", "-", "-");
        deploy(1, project);
        awaitStatus(DEGRADED, "1.0.0", "-", "-");
        status().expect(DEGRADED, "Server 1 differs from other members in plugin.auth (servers 2, 3).");
        assertThrows(InvalidACLException.class, this::createWithBadgeAcl);
        deploy(2, project);
        awaitStatus(DEGRADED, "1.0.0", "1.0.0", "-");
        deploy(3, project);
        awaitStatus(HEALTHY, "1.0.0", "1.0.0", "1.0.0");
        createWithBadgeAcl();

        Path pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("<version>1.0.0<", "<version>1.1.0<"));
        maven.run(0, project, "package", "-Dmaven.test.skip");
        deploy(1, project);
        awaitStatus(HEALTHY, "1.1.0", "1.0.0", "1.0.0");
        String table = status("--plugins").expect(HEALTHY).text();
        assertTrue(table.lines().anyMatch(line -> line.matches("auth +badge +1.1.0 +1.0.0 +1.0.0")), table);
        deploy(2, project);
        awaitStatus(HEALTHY, "1.1.0", "1.1.0", "1.0.0");
        deploy(3, project);
        awaitStatus(HEALTHY, "1.1.0", "1.1.0", "1.1.0");

        try (Client client = ensemble.client()) {
            client.zk().addAuthInfo("badge", Client.bytes("open-sesame"));
            client.zk().setACL("/alice", Ids.OPEN_ACL_UNSAFE, -1);
        }
        remove(1);
        awaitStatus(DEGRADED, "-", "1.1.0", "1.1.0");
        remove(2);
        awaitStatus(DEGRADED, "-", "-", "1.1.0");
        remove(3);
        awaitStatus(HEALTHY, "-", "-", "-");
        try (Client client = ensemble.client()) {
            assertEquals("data", Client.text(client.zk().getData("/alice", false, null)));
        }
    }

    @Test
    void aMissingProtocolPluginDegradesTheEnsembleButOtherKindsDoNot() throws Exception {
        restart(1, "protocol.keeper.enabled=false");
        awaitStatus(DEGRADED, "-", "-", "-");
        status().expect(DEGRADED, "Server 1 differs from other members in plugin.protocol (servers 2, 3).");

        Distribution.delete(kits.get(0).plugins().resolve("jmx"));
        restart(1, "plugin.auth=digest,ip,world");
        awaitStatus(HEALTHY, "-", "-", "-");
        String table = status("--plugins").expect(HEALTHY).text();
        assertTrue(table.lines().anyMatch(line -> line.matches("metrics +jmx +- +[0-9].*")), table);
    }

    @Test
    void aMemberThatRequiresAuthenticationWithholdsItsPlugins() throws Exception {
        assertTrue(ensemble.member(1).word("memb").contains("plugin.auth.digest="));
        restart(1, "enforce.auth.enabled=true", "enforce.auth.schemes=digest", "4lw.commands.whitelist=srvr");
        String report = ensemble.member(1).word("memb");
        assertTrue(report.contains("state=serving"), report);
        assertFalse(report.contains("plugin."), report);
    }

    @Test
    void aPluginThatIsLoadedAsAClassPathHasItsVersion() throws Exception {
        for (String library : List.of("one.jar", "other.jar")) {
            Path jar = kits.get(0).plugins().resolve("auth-ip").resolve(library);
            try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
                out.putNextEntry(new ZipEntry("shared/Unused.class"));
            }
        }
        restart(1);
        ensemble.member(1).process().awaitLine("auth-ip as a class path");
        String report = ensemble.member(1).word("memb");
        assertTrue(report.contains("plugin.auth.ip=" + System.getProperty("zookit.version") + "\n"), report);
    }

    private void deploy(int id, Path project) throws Exception {
        ToolRun.tool(kits.get(id - 1), directory, Map.of(), "plugin", "install", project.toString())
                .expect(0);
        restart(id, SELECTED);
    }

    private void remove(int id) throws Exception {
        restart(id);
        Distribution.delete(kits.get(id - 1).plugins().resolve("auth-badge"));
    }

    private void restart(int id, String... lines) throws Exception {
        ensemble.member(id).end();
        ensemble.start(id, lines);
        ensemble.awaitAll();
    }

    /** Writes through member 3, which is the last to get the plugin. */
    private void createWithBadgeAcl() throws Exception {
        List<ACL> acl = new ArrayList<>(List.of(new ACL(Perms.ALL, new Id("badge", "alice"))));
        try (Client client = ensemble.member(3).connect()) {
            client.zk().create("/alice", Client.bytes("data"), acl, CreateMode.PERSISTENT);
        }
    }

    private ToolRun status(String... options) throws Exception {
        List<String> arguments =
                new ArrayList<>(List.of("status", "--timeout=20s", "--server", ensemble.connectString()));
        arguments.addAll(List.of(options));
        return ToolRun.tool(directory, Map.of(), arguments.toArray(String[]::new));
    }

    /** Waits until all members serve with these versions of the generated plugin, and until the only problems are differences. */
    private void awaitStatus(int exitCode, String... versions) throws Exception {
        AtomicReference<ToolRun> last = new AtomicReference<>();
        Waiting.until(
                () -> {
                    last.set(status("--json"));
                    Map<String, Object> status = last.get().json();
                    List<?> problems = (List<?>) status.get("problems");
                    return last.get().exitCode() == exitCode
                            && problems.size() == (exitCode == HEALTHY ? 0 : versions.length)
                            && problems.stream()
                                    .allMatch(text -> text.toString().contains("differs from other"))
                            && column(status, "plugins").stream()
                                    .map(PluginRolloutIT::badgeVersion)
                                    .toList()
                                    .equals(List.of(versions));
                },
                () -> "exit code " + exitCode + " and " + List.of(versions) + " in " + last.get());
    }

    private static String badgeVersion(Object plugins) {
        if (!(plugins instanceof List<?> reported)) {
            return "?";
        }
        return reported.stream()
                .map(plugin -> (Map<?, ?>) plugin)
                .filter(plugin ->
                        plugin.get("kind").equals("auth") && plugin.get("id").equals("badge"))
                .map(plugin -> (String) plugin.get("version"))
                .findFirst()
                .orElse("-");
    }
}
