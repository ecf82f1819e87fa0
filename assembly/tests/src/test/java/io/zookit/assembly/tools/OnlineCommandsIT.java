package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.model.Zxid;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs every online command with every way of connecting. */
@Timeout(600)
class OnlineCommandsIT {
    private static final Path HOME = Distribution.built().directory();
    private static final String SUPERUSER = "super:secret";

    /** A command, its exit code, and a text in its output. */
    private record Use(String command, int exitCode, String output) {}

    private static final List<Use> ANY_SERVER = List.of(
            new Use("status --timeout 20s", 0, "HEALTHY"),
            new Use("owner /app/", 0, "has no owner"),
            new Use("session list", 0, "digest:super"),
            new Use("session show SESSION", 0, "EPHEMERALS"),
            new Use("session close SESSION --now", 0, "Closed session"),
            new Use("top", 0, "requests of the last"),
            new Use("slow --json", 0, "\"requests\""),
            new Use("backup FILE.1 --path /app/", 0, "1 znode,"),
            new Use("restore FILE.1 --path /app/copy --epoch-margin 0", 0, "1 znode created"),
            new Use("history /app/ --since 1h30m", 0, "create /app/copy"),
            new Use("read /app", 0, "2 znodes"),
            new Use("export /app FILE.2", 0, "exported"),
            new Use("recover /app/copy --at now --dry-run", 0, "Dry run on"),
            new Use("undelete --list", 0, "deletion"),
            new Use("purge", 0, "left: snapshots"),
            new Use("reload --dry-run", 0, ""));

    private static final List<Use> ENSEMBLE = List.of(
            new Use("move-leader 2 --timeout 1min", 0, " 2"),
            new Use("drain 3", 0, "is drained"),
            new Use("drain 3 --undo", 0, "accepts clients again"),
            new Use("member remove 9", 1, "Server 9 is not a member"));

    @TempDir
    Path directory;

    private final List<Running> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(Running::close);
    }

    @Test
    void anEnsembleIsReachedDirectlyOverTlsAndThroughAGateway() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        String operator = keys.secret("operator", keys.issue("operator")).toString();
        String expired = keys.secret("expired", keys.issueExpired("operator")).toString();
        List<Integer> securePorts = List.of(Ports.free(), Ports.free(), Ports.free());
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with(
                        superuserLine(),
                        "reconfigEnabled=true",
                        "secureClientPortAddress=127.0.0.1",
                        "consensus.zab.heartbeatTimeout=0")
                .with(Keys.linesFor(keys.secret("server", keys.issue("server"))))) {
            for (Member member : ensemble.members()) {
                ensemble.start(member.id(), "secureClientPort=" + securePorts.get(member.id() - 1));
            }
            ensemble.awaitAll();
            String plain = ensemble.member(1).connectString();
            String secure = "127.0.0.1:" + securePorts.get(0);
            Map<String, String> login = Map.of("ZK_AUTH", "digest:" + SUPERUSER);
            Map<String, String> tls = new HashMap<>(login);
            tls.putAll(Map.of(
                    "ZK_SERVER",
                    secure,
                    "ZK_CERT",
                    operator,
                    "ZK_CACERT",
                    operator,
                    "JVMFLAGS",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED"));
            ClientOptions application = ClientOptions.of(plain);

            runAll(login, List.of("--server", plain), application, true);
            runAll(tls, List.of(), application, true);
            try (GatewayProcess gateway = new GatewayProcess(directory, ensemble.connectString(), List.of())) {
                runAll(login, List.of("--server=" + gateway.connectString()), application, true);
            }
            ToolRun.tool(directory, tls, "status", "--cert", expired).expect(3, "CN=operator expired");
        }
    }

    @Test
    void theSampleConfigurationIsFoundWithoutAnOption() throws Exception {
        int port = Ports.free();
        Files.writeString(
                directory.resolve("zoo.cfg"),
                Files.readString(HOME.resolve("conf/zoo_sample.cfg")).replaceAll("(?m)^(clientPort|dataDir)=.*", "")
                        + String.join(
                                "\n",
                                "",
                                "clientPort=" + port,
                                "dataDir=" + directory.resolve("data"),
                                "admin.serverPort=" + Ports.free(),
                                superuserLine()));
        start(directory).awaitLine(Member.READY);

        runAll(
                Map.of("ZOOCFGDIR", directory.toString(), "ZK_AUTH", "digest:" + SUPERUSER),
                List.of(),
                ClientOptions.of("127.0.0.1:" + port),
                false);
        ToolRun.tool(directory, Map.of(), "--config", directory.toString(), "top")
                .expect(0, "requests of the last");
    }

    /** The certificates name only the host, so this also covers TLS by name. */
    @Test
    void theInstalledProductionConfigurationServesEveryCommand() throws Exception {
        shell(HOME + "/bin/zkSetup.sh ensemble localhost", Map.of()).expect(0);
        List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());
        List<String> lines =
                new ArrayList<>(List.of("secureClientPortAddress=localhost", "consensus.zab.heartbeatTimeout=0"));
        ports.forEach(port -> lines.add(
                "server.%d=localhost:%d:%d;%d".formatted(ports.indexOf(port) + 1, Ports.free(), Ports.free(), port)));
        for (int id = 1; id <= 3; id++) {
            Path etc = directory.resolve("etc-" + id);
            String data = directory.resolve("var-" + id).toString();
            shell(
                            "cd ensemble/server-1; echo " + id + " > data/myid\n"
                                    + installation()
                                            .replaceAll("(?m)^(id|chown|systemctl|cp /opt).*", "")
                                            .replace("/etc/zookit", etc.toString())
                                            .replace("/var/lib/zookit", data),
                            Map.of())
                    .expect(0);
            Files.writeString(
                    etc.resolve("zoo.cfg"),
                    Files.readString(etc.resolve("zoo.cfg"))
                                    .replaceAll("(?m)^server\\..*", "")
                                    .replace("=2281", "=" + ports.get(id - 1))
                                    .replace("=8080", "=" + Ports.free())
                                    .replace("=7000", "=" + Ports.free())
                                    .replace("/etc/zookit", etc.toString())
                                    .replace("/var/lib/zookit", data)
                            + String.join("\n", lines));
            start(etc);
        }
        for (int id = 1; id <= 3; id++) {
            String status = HOME + "/bin/zkServer.sh --config etc-" + id + " status";
            servers.get(id - 1).awaitLine(Member.READY);
            Waiting.until(() -> shell(status, Map.of()).exitCode() == 0, servers.get(id - 1)::text);
        }
        shell(
                        ". ensemble/operator/env.sh; " + HOME + "/bin/zkTool.sh status --timeout 20 --server localhost:"
                                + ports.get(0),
                        Map.of())
                .expect(0, "HEALTHY");
        assertEquals(
                List.of(),
                servers.stream()
                        .flatMap(server -> server.text().lines())
                        .filter(line -> line.matches(".* (WARN|ERROR) .*"))
                        .toList());

        String superuser = "super:"
                + Files.readString(directory.resolve("ensemble/operator/password"))
                        .strip();
        Map<String, String> local =
                Map.of("ZOOCFGDIR", directory.resolve("etc-1").toString(), "ZK_AUTH", "digest:" + superuser);
        ClientOptions application = ClientOptions.of("localhost:" + ports.get(0))
                .withProperties(Map.of(
                        "zookeeper.client.secure", "true",
                        "zookeeper.ssl.keyStore.location",
                                directory.resolve("ensemble/operator").toString(),
                        "zookeeper.ssl.trustStore.location",
                                directory.resolve("ensemble/ca/ca.crt").toString()));
        runAll(local, List.of(), application, true);
        ToolRun.tool(directory, local, "check-config").expect(0, "a server would start with it");
        ToolRun.tool(directory, local, "takeover", "--back").expect(1, "cannot read the storage");
    }

    /** Returns the manual's commands that install a member's directory. */
    private static String installation() throws IOException {
        return Files.readString(HOME.resolve("docs/operate/secure-setup.md")).split("```(sh)?", -1)[1];
    }

    private ToolRun shell(String commands, Map<String, String> environment) throws Exception {
        return ToolRun.of(directory, environment, List.of("bash", "-euc", commands));
    }

    private static String superuserLine() throws Exception {
        return "DigestAuthenticationProvider.superDigest=" + DigestAuthenticationProvider.generateDigest(SUPERUSER);
    }

    private Running start(Path configuration) {
        servers.add(Running.start(
                directory,
                Map.of("ZOO_LOG_DIR", configuration.resolve("logs").toString()),
                List.of(HOME + "/bin/zkServer.sh", "--config", configuration.toString(), "start-foreground")));
        return servers.get(servers.size() - 1);
    }

    private void runAll(
            Map<String, String> environment, List<String> options, ClientOptions application, boolean isEnsemble)
            throws Exception {
        String cli = HOME + "/bin/zkCli.sh " + String.join(" ", options);
        String file =
                Files.createTempDirectory(directory, "files").resolve("backup").toString();
        shell(cli + " create /app", environment).expect(0);
        try (Client client = Client.connect(application)) {
            client.authenticate("digest", io.zookit.assembly.fixture.Client.bytes("app:secret"))
                    .get();
            for (Use use : Stream.concat(ANY_SERVER.stream(), isEnsemble ? ENSEMBLE.stream() : Stream.empty())
                    .toList()) {
                String command = use.command()
                        .replace("SESSION", Zxid.text(client.sessionId()))
                        .replace("FILE", file);
                String[] words = Stream.concat(Stream.of(command.split(" ")), options.stream())
                        .toArray(String[]::new);
                ToolRun run = ToolRun.tool(directory, environment, words);
                new ToolRun(run.exitCode(), run.text() + "\nin " + command + " " + options)
                        .expect(use.exitCode(), use.output());
            }
        }
        shell(cli + " deleteall /app", environment).expect(0);
    }
}
