package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.ConsoleLogin;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Server;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Transcript;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Follows docs/operate/secure-setup.md. */
@Timeout(600)
class SetupScriptIT {
    private static final String OPERATOR = ". ensemble/operator/env.sh; ";
    private static final String APPLICATION = OPERATOR + "unset ZK_AUTH; ZK_CERT=ensemble/billing; ";

    @TempDir
    Path directory = Path.of("");

    private final List<Running> servers = new ArrayList<>();
    private Distribution kit = Distribution.built();

    @AfterEach
    void stop() {
        servers.forEach(Running::close);
    }

    @Test
    void theEnsembleIsSecureAndCanGrow() throws Exception {
        int adminPort = installWithFreePorts();
        String ports = "%d:%d;%d".formatted(adminPort + 11, adminPort + 15, adminPort + 7);
        Transcript page = new Transcript(
                "docs/operate/secure-setup.md",
                command -> shell((command.contains("zkSetup.sh") ? "" : OPERATOR)
                        + command.replaceFirst("zk1.*", "--in-place localhost localhost 127.0.0.1")
                                .replace("2888:3888;2281", ports)
                                .replace("zk4.example.org", "localhost")));
        page.run("zkSetup.sh ensemble", 0);
        List.of(1, 2, 3).forEach(this::start);
        Waiting.until(
                () -> shell("zkTool.sh status --config ensemble/server-1/conf").exitCode() == 0, servers.get(0)::text);

        // This protects the ensemble too, in case the operator skips that step.
        page.run("application billing", 0).expect(0, "/zookeeper is now read-only");
        shell(OPERATOR + "for path in / /zookeeper /zookeeper/quota; do zkCli.sh setAcl $path world:anyone:cdrwa; done")
                .expect(0);
        page.runThrough("/billing/invoices");
        shell("zkSetup.sh application billing").expect(1, "already exists");
        shell(OPERATOR + "zkCli.sh setquota -n 100 /billing").expect(0);

        for (String write :
                List.of("create /b", "create /zookeeper/b", "setquota -n 999 /billing", "delquota /billing")) {
            shell(APPLICATION + "zkCli.sh " + write).expect(1, "Insufficient permission");
        }
        assertConsoleWorks(adminPort);
        assertApachesClientWorks(adminPort + 4);

        page.run("zkSetup.sh member", 0).expect(0, "'server.4=localhost:" + ports + "'");
        start(4);
        servers.get(3).awaitLine(Server.READY);
        page.run("member add", 0);
        page.assertComplete();
    }

    private void assertApachesClientWorks(int port) throws Exception {
        ZKClientConfig settings = new ZKClientConfig();
        String page = Files.readString(Distribution.built().directory().resolve("docs/operate/secure-setup.md"));
        Pattern.compile("(zookeeper\\.\\S+)=(.*)")
                .matcher(page.replace("=billing", "=" + directory.resolve("ensemble/billing")))
                .results()
                .forEach(line -> settings.setProperty(line.group(1), line.group(2)));
        try (Client client = Client.connect("localhost:" + port, 30_000, settings)) {
            assertEquals(List.of("invoices"), client.zk().getChildren("/billing", false));
        }
    }

    private void assertConsoleWorks(int port) throws Exception {
        String password = Files.readString(directory.resolve("ensemble/operator/password"))
                .strip();
        ConsoleLogin console = new ConsoleLogin(port, "super:" + password);
        assertTrue(console.get("znode?path=/billing").contains("CN=billing"));
        Map<String, Object> status = new Yaml().load(console.get("status"));
        for (String headroom : List.of("heap_headroom_bytes", "disk_headroom_bytes")) {
            assertEquals(
                    3,
                    ToolRun.column(status, headroom).stream()
                            .filter(Objects::nonNull)
                            .count(),
                    status::toString);
        }
    }

    @Test
    @Tag("premerge")
    void aFailureLeavesNothingAndOverwritesNothing() throws Exception {
        for (String arguments : List.of(
                "", "ensemble", "ensemble zk1,zk2", "ensemble zk1 zk1", "application ../a", "ensemble zk1 --dir")) {
            shell("zkSetup.sh " + arguments).expect(2);
        }
        shell("zkSetup.sh application billing").expect(1, "--dir");
        assertEquals(List.of(), Distribution.list(directory));

        shell("zkSetup.sh ensemble zk1.example.org").expect(0);
        String key = Files.readString(directory.resolve("ensemble/ca/ca.key"));
        shell("zkSetup.sh ensemble zk2.example.org").expect(1, "already exists");
        assertEquals(key, Files.readString(directory.resolve("ensemble/ca/ca.key")));
        assertEquals(
                "", shell("find ensemble -perm -g+r -o -perm -o+r").expect(0).text());
    }

    /** Replaces the standard ports in a copy of the distribution, and returns the first admin port. */
    private int installWithFreePorts() throws IOException {
        kit = kit.copyTo(directory.resolve("kit"));
        int first = Ports.freeSequence(16);
        List<String> ports = List.of("8080", "2281", "2888", "3888");
        for (String name : List.of("bin/zkSetup.sh", "conf/zoo_production.cfg")) {
            Path file = kit.directory().resolve(name);
            Files.writeString(
                    file,
                    Pattern.compile(String.join("|", ports))
                            .matcher(Files.readString(file))
                            .replaceAll(port -> Integer.toString(first + 4 * ports.indexOf(port.group()))));
        }
        Files.writeString(
                kit.directory().resolve("conf/zoo_production.cfg"),
                "consensus.zab.heartbeatTimeout=0\n",
                StandardOpenOption.APPEND);
        return first;
    }

    private void start(int id) {
        servers.add(Running.start(
                directory,
                Map.of(),
                List.of(kit.script().toString(), "--config", "ensemble/server-" + id + "/conf", "start-foreground")));
    }

    private ToolRun shell(String commands) throws Exception {
        return ToolRun.of(
                directory,
                Map.of("PATH", kit.directory().resolve("bin") + ":" + System.getenv("PATH")),
                List.of("bash", "-euc", commands));
    }
}
