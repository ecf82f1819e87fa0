package io.zookit.assembly.migration;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Logins;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.migration.SecuritySettings.Obstacle;
import io.zookit.assembly.migration.SecuritySettings.Place;
import io.zookit.assembly.migration.SecuritySettings.Stores;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Migrates a member with each generated combination of security settings, and compares whom it admits before and after. */
@Timeout(600)
class SecureMigrationIT {
    private static final String OWNER = "owner:secret";
    private static final String SUPERUSER = "super:secret";

    @TempDir
    Path directory;

    private final Logins logins = new Logins();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final int securePort = Ports.free();
    private final List<String> lines = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private SecuritySettings settings;
    private Keys servers;
    private Keys clients;

    @AfterEach
    void close() {
        threads.shutdownNow();
        logins.close();
    }

    @ParameterizedTest
    @MethodSource("io.zookit.assembly.migration.SecuritySettings#generate")
    void theSameClientsAreAdmittedAndReadyMeansThatTheMigrationWorks(SecuritySettings combination) throws Exception {
        settings = combination;
        configure();
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE)
                        .at("localhost")
                        .with(lines.toArray(String[]::new))
                        .started(options.toArray(String[]::new));
                Shadow shadow = new Shadow(directory)) {
            Member member = ensemble.member(1);
            ensemble.start(2);
            ensemble.start(1, secureClientPort());
            ensemble.awaitAll();
            Path configuration = member.configuration().getParent();
            writeEnvironment(configuration);
            if (settings.obstacle() == Obstacle.CERTIFICATE_FOR_ADDRESS) {
                shadow.start(member.configuration(), "ssl.quorum.hostnameVerification=false");
            } else {
                shadow.start(member.configuration());
            }

            createProtectedZnode(member);
            Set<String> before = allowedActions(member);
            assertTrue(before.contains("owner reads") && before.contains("owner writes"), before::toString);
            assertEquals(!settings.sasl() && !settings.enforcedDigest(), before.contains("anonymous writes"));
            assertEquals(settings.superuser() || settings.skipAcl(), before.contains("superuser reads"));
            assertEquals(settings.stores() == Stores.SHARED, before.contains("server certificate writes"));
            assertEquals(settings.stores() == Stores.SEPARATE, before.contains("client certificate writes"));
            shadow.awaitSame(member);
            ToolRun report = shadow.run("report");

            member.end();
            Files.writeString(member.configuration(), "plugin.storage=files\n", StandardOpenOption.APPEND);
            ToolRun check = ToolRun.tool(directory, Map.of(), "--config", configuration.toString(), "check-config");
            try (Running zookit = start(configuration)) {
                Waiting.until(() -> serves(member) || hasFailed(zookit), zookit::text);
                boolean works = serves(member);
                String evidence = report.text() + "\n" + check.text() + "\n" + zookit.text();

                assertEquals(settings.obstacle() == Obstacle.NONE, works, evidence);
                assertEquals(works, report.exitCode() == 0, evidence);
                assertEquals(works, !report.text().contains("NOT_READY"), evidence);
                assertEquals(works, check.exitCode() == 0, evidence);
                if (works) {
                    assertEquals(before, allowedActions(member), evidence);
                }
            }
        }
    }

    private void configure() throws Exception {
        servers = new Keys(directory.resolve("servers"));
        clients = new Keys(directory.resolve("clients"));
        lines.add("maxSessionTimeout=60000");
        options.add("-Dzookeeper.fips-mode=false");
        if (settings.stores() != Stores.NONE) {
            lines.add("sslQuorum=true");
            configureStores("ssl.");
            configureStores("ssl.quorum.");
        }
        if (settings.sasl()) {
            options.add("-Djava.security.auth.login.config=" + Files.writeString(directory.resolve("jaas.conf"), """
                    Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="secret"; };
                    """));
            set("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
            set("sessionRequireClientSASLAuth", "true");
        }
        if (settings.enforcedDigest()) {
            set("enforce.auth.enabled", "true");
            set("enforce.auth.schemes", "digest");
        }
        if (settings.superuser()) {
            set("DigestAuthenticationProvider.superDigest", DigestAuthenticationProvider.generateDigest(SUPERUSER));
        }
        if (settings.skipAcl()) {
            set("skipACL", "yes");
        }
        if (settings.smallRequests()) {
            // ZooKeeper reads this limit only from the system property.
            options.add("-Djute.maxbuffer=50000");
        }
        if (settings.obstacle() == Obstacle.PROVIDER_CLASS) {
            set("authProvider.2", "com.example.TokenProvider");
        }
    }

    private void configureStores(String prefix) throws Exception {
        boolean addressOnly = settings.obstacle() == Obstacle.CERTIFICATE_FOR_ADDRESS && prefix.contains("quorum");
        X509Bundle own = addressOnly ? servers.issueFor("member", "127.0.0.1") : servers.issue("member");
        set(prefix + "keyStore.location", servers.keyFile(own));
        set(prefix + "trustStore.location", servers.authorityFile());
        if (settings.stores() == Stores.SEPARATE) {
            set(prefix + "client.keyStore.location", clients.keyFile(clients.issue("member")));
            set(prefix + "server.trustStore.location", clients.authorityFile());
        }
    }

    private void set(String key, Object value) {
        if (settings.place() == Place.ZOO_CFG) {
            lines.add(key + "=" + value);
        } else {
            options.add("-Dzookeeper." + key + "=" + value);
        }
    }

    private String[] secureClientPort() {
        return settings.stores() == Stores.NONE
                ? new String[0]
                : new String[] {"secureClientPort=" + securePort, "secureClientPortAddress=127.0.0.1"};
    }

    /** Writes the options of the ZooKeeper processes to the file from which its scripts would have read them. */
    private void writeEnvironment(Path configuration) throws Exception {
        Files.writeString(
                configuration.resolve(settings.place() == Place.ZOOKEEPER_ENV ? "zookeeper-env.sh" : "java.env"),
                "SERVER_JVMFLAGS='-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 " + String.join(" ", options)
                        + "'\n");
    }

    private Running start(Path configuration) {
        return Running.start(
                directory,
                Map.of("ZOO_LOG_DIR", directory.resolve("logs").toString()),
                List.of(
                        Distribution.built().script().toString(),
                        "--config",
                        configuration.toString(),
                        "start-foreground"));
    }

    private static boolean serves(Member member) {
        return member.word("srvr").contains("Mode: ");
    }

    /** A member that refuses the certificate of the other one keeps running. */
    private boolean hasFailed(Running zookit) {
        return !zookit.lives()
                || (settings.obstacle() == Obstacle.CERTIFICATE_FOR_ADDRESS
                        && zookit.text().contains("CN=member"));
    }

    private void createProtectedZnode(Member member) throws Exception {
        List<ACL> acl = new ArrayList<>(
                List.of(new ACL(Perms.ALL, new Id("digest", DigestAuthenticationProvider.generateDigest(OWNER)))));
        try (Client client = Client.connect(member.connectString(), 60_000, login())) {
            client.zk().addAuthInfo("digest", Client.bytes(OWNER));
            client.zk().create("/protected", null, acl, CreateMode.PERSISTENT);
        }
    }

    /** Tries each action with each kind of client, and returns those that succeed. */
    private Set<String> allowedActions(Member member) throws Exception {
        String plain = member.connectString();
        List<Future<List<String>>> attempts = new ArrayList<>(List.of(
                attempt("anonymous", plain, anonymous()),
                attempt("digest alone", plain, anonymous(), OWNER),
                attempt("login alone", plain, login()),
                attempt("stranger", plain, login(), "stranger:secret"),
                attempt("owner", plain, login(), OWNER),
                attempt("superuser", plain, login(), SUPERUSER)));
        if (settings.stores() != Stores.NONE) {
            String secure = "127.0.0.1:" + securePort;
            attempts.add(attempt("no certificate", secure, tls(), OWNER));
            attempts.add(attempt("server certificate", secure, tls(servers), OWNER));
            attempts.add(attempt("client certificate", secure, tls(clients), OWNER));
        }
        Set<String> allowed = new TreeSet<>();
        for (Future<List<String>> attempt : attempts) {
            allowed.addAll(attempt.get());
        }
        return allowed;
    }

    private Future<List<String>> attempt(String name, String address, ZKClientConfig config, String... digests) {
        return threads.submit(() -> {
            List<String> allowed = new ArrayList<>();
            ZooKeeper zk = new ZooKeeper(address, 60_000, event -> {}, config);
            try {
                List.of(digests).forEach(digest -> zk.addAuthInfo("digest", Client.bytes(digest)));
                if (succeeds(() -> create(zk, 0))) {
                    allowed.add(name + " writes");
                }
                if (succeeds(() -> zk.getData("/protected", false, null))) {
                    allowed.add(name + " reads");
                }
                if (succeeds(() -> create(zk, 60_000))) {
                    allowed.add(name + " writes much");
                }
            } finally {
                // A refused client would wait for its next attempt to connect.
                threads.execute(() -> close(zk));
            }
            return allowed;
        });
    }

    private static void close(ZooKeeper zk) {
        try {
            zk.close();
        } catch (InterruptedException testEnded) {
            Thread.currentThread().interrupt();
        }
    }

    private static String create(ZooKeeper zk, int bytes) throws Exception {
        return zk.create("/znode-", new byte[bytes], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    }

    private static boolean succeeds(Callable<?> action) throws Exception {
        try {
            action.call();
            return true;
        } catch (KeeperException refused) {
            return false;
        }
    }

    private static ZKClientConfig anonymous() {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        return config;
    }

    private ZKClientConfig login() {
        return settings.sasl() ? logins.client(Logins.byPassword("ann", "secret")) : anonymous();
    }

    private ZKClientConfig tls() throws Exception {
        ZKClientConfig config = login();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(
                "zookeeper.ssl.trustStore.location", servers.authorityFile().toString());
        return config;
    }

    private ZKClientConfig tls(Keys authority) throws Exception {
        ZKClientConfig config = tls();
        config.setProperty(
                "zookeeper.ssl.keyStore.location",
                authority.keyFile(authority.issue("client")).toString());
        return config;
    }
}
