package io.zookit.assembly.plugins;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Hosts;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Builds a distribution from the release archives, with two generated plugins, encryption and a policy, and starts it in every shipped
 * way. Each test has a network namespace, so it uses the default ports.
 */
@Timeout(900)
class DeployedPluginsIT {
    private static final String PLAINTEXT = "the-value-that-no-file-may-hold";

    enum Assembler {
        SCRIPT,
        MAVEN
    }

    @TempDir
    static Path build = Path.of("");

    @TempDir
    Path directory = Path.of("");

    private final Map<String, String> environment = new HashMap<>();
    private final List<Running> servers = new ArrayList<>();
    private Hosts host;

    @BeforeAll
    static void assemble() throws Exception {
        for (Path archive : List.of(Maven.archive(""), Maven.archive("-repository"))) {
            inBuild("mkdir -p kit; tar -xzf '" + archive + "' --strip-components=1 -C kit");
        }
        inBuild("kit/bin/zkTool.sh plugin new auth badge; kit/bin/zkTool.sh plugin new storage ledger");
        Maven maven = Maven.empty(build.resolve("maven/repository"));
        for (String plugin : List.of("auth-badge", "storage-ledger")) {
            maven.run(0, build.resolve(plugin), "package", "-Dmaven.test.skip");
            maven.install(build.resolve(plugin), "com.example", plugin, "1.0.0", "jar");
        }
        inBuild("""
                grep -v '^storage-' kit/lists/standard.list > plugins.list
                printf '%s\\n' com.example:{auth-badge,storage-ledger}:1.0.0 storage-encrypted authorization-file >> plugins.list
                (umask 077; openssl rand -base64 32 > keys; echo open-sesame=alice > badges)
                mkdir conf SCRIPT
                printf '%s\\n' '/ r world:anyone' '/allowed cdrwa badge:alice' > conf/policy
                printf '%s\\n' dataDir=./run/data clientPort=2181 plugin.auth=world,badge "auth.badge.file=$PWD/badges" \\
                  plugin.storage=encrypted+ledger "storage.encrypted.keyFile=$PWD/keys" \\
                  plugin.authorization=file authorization.file.location=conf/policy > conf/zoo.cfg
                kit/bin/zkAssemble.sh --config conf plugins.list SCRIPT/my-zookit auth-badge storage-ledger
                """);
        Files.writeString(
                build.resolve("pom.xml"),
                String.join("\n", Page.of("docs/extend/custom-distributions.md").shown("pom.xml"))
                        .replace(
                                "file:///opt/zookit/",
                                build.resolve("kit").toUri().toString()));
        maven.run(0, build, "package");
        Files.move(build.resolve("target"), build.resolve("MAVEN"));
    }

    private static void inBuild(String commands) throws Exception {
        ToolRun.of(build, Map.of(), List.of("bash", "-ec", commands)).expect(0);
    }

    @BeforeEach
    void createHost() throws Exception {
        host = Hosts.named(directory, List.of("zookit-0.test"));
        environment.put("PATH", directory.resolve("my-zookit/bin") + ":" + System.getenv("PATH"));
        environment.put("TMPDIR", directory.toString());
        environment.put("ZOO_LOG_DIR", directory.resolve("logs").toString());
        environment.put("ZOO_CLASS_ARCHIVE", "none");
    }

    @AfterEach
    void removeHost() throws Exception {
        if (host != null) {
            try {
                killServers();
            } finally {
                host.close();
            }
        }
    }

    private void killServers() throws Exception {
        for (Running server : servers) {
            List<ProcessHandle> jobs = ProcessHandle.of(server.pid()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .toList();
            server.kill();
            jobs.forEach(ProcessHandle::destroyForcibly);
        }
        servers.clear();
        shell("for file in $(find . -name '*.pid'); do kill -9 $(cat $file) || true; rm $file; done")
                .expect(0);
    }

    @ParameterizedTest
    @EnumSource
    void ownConfiguration(Assembler assembler) throws Exception {
        unpack(assembler);
        shell("cd my-zookit; zkServer.sh start").expect(0);
        assertProtected("my-zookit/run/data");
    }

    @ParameterizedTest
    @EnumSource
    void sample(Assembler assembler) throws Exception {
        unpack(assembler);
        start("cd my-zookit; exec zkServer.sh start-foreground zoo_sample.cfg");
        assertProtected("my-zookit/run/data");
    }

    @ParameterizedTest
    @EnumSource
    void commandOfTheServiceUnit(Assembler assembler) throws Exception {
        unpack(assembler);
        shell("mkdir etc; printf '%s\\n' dataDir=./data clientPort=2181 > etc/zoo.cfg; zkPluginConfig.sh etc/zoo.cfg")
                .expect(0);
        start("ZOOCFGDIR=etc exec $(sed -n 's|^ExecStart=/opt/zookit|my-zookit|p' my-zookit/deploy/zookit.service)");
        assertProtected("data");
    }

    @ParameterizedTest
    @EnumSource
    void localEnsembleWithGatewayAndShadow(Assembler assembler) throws Exception {
        unpack(assembler);
        shell("zkCluster.sh start --servers 2 --gateway-port 2190").expect(0);
        assertLoginAndPolicy("export ZK_SERVER=127.0.0.1:2190");

        shell("zkShadow.sh start 127.0.0.1:2181").expect(1, "A shadow needs quorum.verifyMembers=false");
        shell(
                        "for f in run/cluster/*/zoo.cfg; do echo quorum.verifyMembers=false >> $f; zkTool.sh reload --config $f; done")
                .expect(0);
        shell("zkShadow.sh stop; zkShadow.sh start").expect(0);
        shell("ZK_AUTH=badge:open-sesame zkCli.sh -server 127.0.0.1:12181 get /allowed")
                .expect(0, PLAINTEXT);
        shell("zkCli.sh -server 127.0.0.1:12181 get /allowed").expect(1, "Insufficient permission");
        assertEncrypted("run/cluster/1/data", "run/cluster/2/data", "shadow/data");
    }

    @ParameterizedTest
    @EnumSource
    void secureEnsemble(Assembler assembler) throws Exception {
        unpack(assembler);
        shell("zkSetup.sh ensemble --dir remote zk1.test zk2.test; cat remote/server-2/conf/zoo.cfg")
                .expect(0, "authorization.file.location=/opt/zookit/conf/policy");
        shell("zkSetup.sh ensemble --in-place localhost localhost")
                .expect(0, build + "/keys", build + "/badges", "my-zookit/conf/policy");
        start("exec zkServer.sh --config ensemble/server-1/conf start-foreground");
        start("exec zkServer.sh --config ensemble/server-2/conf start-foreground");
        assertLoginAndPolicy(". ensemble/operator/env.sh");
        // Only the superuser can do this.
        shell("zkSetup.sh protect").expect(0, "/ is now read-only");
        assertEncrypted("ensemble/server-1/data", "ensemble/server-2/data");
    }

    @ParameterizedTest
    @EnumSource
    void officialEntryPointWithTheKubernetesManifest(Assembler assembler) throws Exception {
        unpack(assembler);
        String manifest = Files.readString(directory.resolve("my-zookit/deploy/kubernetes.yaml"));
        assertFalse(manifest.contains("mountPath: /conf"), "a mounted zoo.cfg would replace the generated one");
        Map<String, Object> set = new Yaml().load(manifest.substring(manifest.lastIndexOf("---")));
        for (Map<String, Object> variable : Documents.list(
                Documents.list(set, "spec", "template", "spec", "containers").get(0), "env")) {
            environment.put(
                    Documents.text(variable, "name"),
                    Documents.text(variable, "value").replace("/data", directory + "/data"));
        }
        start(
                "ZOO_UID=0 ZOO_CONF_DIR=$PWD/conf exec my-zookit/image/docker-entrypoint.sh zkServer.sh start-foreground");
        assertProtected("data");
    }

    @ParameterizedTest
    @EnumSource
    void bitnamiEntryPoint(Assembler assembler) throws Exception {
        unpack(assembler);
        start("ZOO_UID=0 ALLOW_ANONYMOUS_LOGIN=yes BITNAMI_ROOT_DIR=$PWD/opt BITNAMI_VOLUME_DIR=$PWD/volume"
                + " exec my-zookit/image/bitnami-entrypoint.sh my-zookit/image/bitnami-run.sh");
        assertProtected("volume");
    }

    @ParameterizedTest
    @EnumSource
    void podOfTheHelmChart(Assembler assembler) throws Exception {
        unpack(assembler);
        shell(
                        "mkdir map; echo 1 > map/members; printf '%s\\n' initLimit=10 syncLimit=5 standaloneEnabled=false > map/zoo.cfg")
                .expect(0);
        start("ZOO_MEMBER_CONFIG=$PWD/map ZOO_MEMBER_NAME=zookit-0 ZOO_MEMBER_DOMAIN=test ZOO_DATA_DIR=$PWD/data"
                + " exec my-zookit/image/member.sh start");
        assertProtected("data");
    }

    private void unpack(Assembler assembler) throws Exception {
        shell("tar -xzf '" + build.resolve(assembler + "/my-zookit.tar.gz") + "'")
                .expect(0);
    }

    private void assertProtected(String dataDirectory) throws Exception {
        assertLoginAndPolicy("");
        assertEncrypted(dataDirectory);
    }

    /** All ACLs are open, so only the policy admits the first write and refuses the second. */
    private void assertLoginAndPolicy(String clientSetup) throws Exception {
        String client = clientSetup + "\nZK_AUTH=badge:open-sesame zkCli.sh ";
        Waiting.until(
                () -> shell(client + "whoami").text().contains("badge: alice"),
                () -> "a login through the plugin: "
                        + servers.stream().map(Running::text).toList());
        shell(client + "create /allowed " + PLAINTEXT).expect(0);
        shell(client + "create /forbidden").expect(1, "Insufficient permission");
    }

    private void assertEncrypted(String... dataDirectories) throws Exception {
        // A running server replaces files.
        killServers();
        List<Path> files = files();
        for (String data : dataDirectories) {
            assertTrue(
                    files.stream()
                            .anyMatch(file -> file.startsWith(directory.resolve(data))
                                    && file.toString().contains("encrypted+ledger")),
                    data);
        }
        for (Path file : files) {
            assertFalse(Files.readString(file, ISO_8859_1).contains(PLAINTEXT), file::toString);
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private void start(String commands) {
        servers.add(Running.start(directory, environment, host.on(0, List.of("bash", "-ec", commands))));
    }

    private ToolRun shell(String commands) throws Exception {
        return ToolRun.of(directory, environment, host.on(0, List.of("bash", "-ec", commands)));
    }
}
