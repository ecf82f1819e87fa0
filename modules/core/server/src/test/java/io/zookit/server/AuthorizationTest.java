package io.zookit.server;

import static io.zookit.server.KeeperClient.create;
import static io.zookit.server.KeeperClient.hex;
import static io.zookit.server.KeeperClient.part;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.ReloadReport;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AccessMatcher;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.JuteReader;
import io.zookit.wire.Xid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** An authorizer that reserves /a for alice and throws for /broken, and a scheme whose ACLs depend on the request. */
class AuthorizationTest {
    private static final int NO_AUTH = ErrorCode.NO_AUTH.code();
    private static final String SELECTED = "plugin.authorization=test";
    private static final String POLICY = "the policy of authorization/test";

    @TempDir
    Path directory;

    private final TestAuthorizer authorizer = new TestAuthorizer();
    private final AtomicBoolean loginsAreValid = new AtomicBoolean(true);
    private final List<KeeperClient> clients = new ArrayList<>();
    private ZookitServer server;

    private void start(String... lines) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "dataDir=" + directory.resolve("data"),
                "clientPort=0",
                "clientPortAddress=127.0.0.1",
                "4lw.commands.whitelist=*",
                "preAllocSize=1024",
                "plugin.auth=world,ip,digest,super,name",
                "DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU="));
        all.addAll(List.of(lines));
        server = ZookitServer.start(
                Config.read(
                        List.of(Files.write(directory.resolve("zoo.cfg"), all).toString()), Map.of()),
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()),
                        PluginSource.instances(authorizer, new HomeDirectoryScheme())));
    }

    @AfterEach
    void stop() {
        clients.forEach(KeeperClient::close);
        server.close();
    }

    private KeeperClient client(String scheme, String credentials) {
        KeeperClient client = new KeeperClient(server.clientAddress());
        clients.add(client);
        logIn(client, scheme, credentials);
        assertEquals(0, client.raw.read().error());
        return client;
    }

    private static void logIn(KeeperClient client, String scheme, String credentials) {
        client.raw.send(writer -> {
            writer.writeInt(-4);
            writer.writeInt(OpCode.AUTH.code());
            writer.writeInt(0);
            writer.writeString(scheme);
            writer.writeString(credentials);
        });
    }

    /** Returns the paths of the events that precede the response to a new sync. */
    private static List<String> pendingEventPaths(KeeperClient client) {
        client.send(OpCode.SYNC.code(), "/");
        List<String> paths = new ArrayList<>();
        for (RawClient.Frame frame = client.raw.read(); frame.xid() < 0; frame = client.raw.read()) {
            if (frame.xid() == Xid.NOTIFICATION) {
                JuteReader event = frame.reader();
                event.readLong(); // The type and the state.

                paths.add(event.readString());
            }
        }
        return paths;
    }

    @ParameterizedTest
    @ValueSource(strings = {"skipACL=no", "skipACL=yes"})
    void thePolicyAppliesToEveryoneButTheSuperuser(String skipAcl) throws IOException {
        start(SELECTED, skipAcl);
        assertEquals(0, client("name", "alice").raw.create("/a", "", 0).error());
        assertEquals(
                0, client("digest", "super:test").raw.setData("/a", "x", -1).error());
        RawClient bob = client("name", "bob").raw;
        assertEquals(NO_AUTH, bob.getData("/a", false).error());
        assertEquals(NO_AUTH, bob.create("/a/b", "", 0).error());
        assertEquals(0, bob.create("/ab", "", 0).error());
    }

    @Test
    void aDeniedMultiChangesNothingAndNamesThePart() throws IOException {
        start(SELECTED);
        KeeperClient bob = client("name", "bob");
        // The parts report OK (rolled back), NO_AUTH and RUNTIME_INCONSISTENCY (not attempted).
        assertEquals(
                hex(-1, false, 0, 0, -1, false, NO_AUTH, NO_AUTH, -1, false, -2, -2),
                bob.parts(OpCode.MULTI, part(1, create("/b")), part(1, create("/a")), part(1, create("/c"))));
        assertEquals(ErrorCode.NO_NODE.code(), bob.raw.exists("/b", false).error());
    }

    @Test
    void eventsOfDeniedZnodesAreWithheld() throws IOException {
        start(SELECTED);
        KeeperClient bob = client("name", "bob");
        bob.call(OpCode.ADD_WATCH.code(), "/", 1); // Recursive.

        bob.call(OpCode.ADD_WATCH.code(), "/a", 0); // Persistent.

        bob.raw.exists("/a/b", true);
        KeeperClient alice = client("name", "alice");
        for (String path : List.of("/a", "/a/b", "/b")) {
            alice.raw.create(path, "", 0);
        }
        alice.raw.setData("/a", "x", -1);
        assertEquals(0, alice.call(OpCode.DELETE.code(), "/a/b", -1).error());
        assertEquals(List.of("/b"), pendingEventPaths(bob));
    }

    @Test
    void eventsWaitForTheRenewalOfAnIdentityThatThePolicyNeeds() throws IOException {
        start(SELECTED);
        KeeperClient alice = client("name", "alice");
        alice.raw.exists("/a", true);
        loginsAreValid.set(false);
        client("digest", "super:test").raw.create("/a", "", 0);
        assertEquals(List.of(), pendingEventPaths(alice));
        loginsAreValid.set(true);
        logIn(alice, "name", "bob");
        assertEquals(List.of(), pendingEventPaths(alice));
        logIn(alice, "name", "alice");
        assertEquals(List.of("/a"), pendingEventPaths(alice));
    }

    @Test
    void aFailingPluginDeniesAndStopsNothing() throws IOException {
        start(SELECTED);
        RawClient alice = client("name", "alice").raw;
        assertEquals(NO_AUTH, alice.create("/broken", "", 0).error());
        assertEquals(
                0, client("digest", "super:test").raw.create("/broken", "", 0).error());
        assertEquals(NO_AUTH, alice.getData("/broken", false).error());
        assertEquals(0, alice.create("/a", "", 0).error());
    }

    @Test
    void eachDeniedRequestIsCountedOnceAndADeniedWriteIsAudited() throws IOException {
        ListAppender<ILoggingEvent> audit = new ListAppender<>();
        audit.start();
        Logger logger = (Logger) LoggerFactory.getLogger("authorization.test.audit");
        logger.setLevel(Level.ERROR);
        logger.addAppender(audit);
        start(SELECTED, "audit.enable=true", "audit.impl.class=" + logger.getName());
        client("name", "alice").raw.create("/a", "", 0);
        KeeperClient bob = client("name", "bob");
        bob.raw.setData("/a", "x", -1);
        bob.call(OpCode.GET_CHILDREN.code(), "/a", false);
        bob.call(507, "/a", 10);
        try (RawClient operator = RawClient.connect(server.clientAddress())) {
            operator.sendBytes(RawClient.word("mntr"));
            String metrics = operator.readText();
            assertTrue(metrics.contains("zk_authorization_denied_count\t3\n"), metrics);
        }
        assertEquals(1, audit.list.size());
        String line = audit.list.get(0).getFormattedMessage();
        assertTrue(line.endsWith("bob\tip=127.0.0.1\toperation=setData\tznode=/a\tresult=failure"), line);
    }

    @Test
    void aReloadReplacesThePolicyOfOpenConnectionsUnlessItFailsOrIsADryRun() throws IOException {
        start(SELECTED);
        RawClient bob = client("name", "bob").raw;
        bob.create("/b", "", 0);
        assertEquals(List.of(), server.reloader().reload(false, 0).applied());

        authorizer.reload = () -> Optional.of(() -> authorizer.reserved = "/b");
        assertEquals(List.of(POLICY), server.reloader().reload(true, 0).applied());
        assertEquals(0, bob.getData("/b", false).error());
        assertEquals(List.of(POLICY), server.reloader().reload(false, 0).applied());
        assertEquals(NO_AUTH, bob.getData("/b", false).error());

        authorizer.reload = () -> {
            throw new IOException("line 3");
        };
        assertEquals(
                List.of(POLICY + " cannot be loaded: IOException: line 3"),
                server.reloader().reload(false, 0).errors());

        authorizer.reload = () -> Optional.of(() -> {
            throw new IllegalStateException();
        });
        ReloadReport report = server.reloader().reload(false, 0);
        assertEquals(List.of(List.of(), List.of(POLICY)), List.of(report.applied(), report.needRestart()));
        assertEquals(NO_AUTH, bob.getData("/b", false).error());
    }

    @Test
    void aSchemeMatchesByPathPermissionAndNewAcl() throws IOException {
        start();
        KeeperClient bob = client("name", "bob");
        List<Object> homeAcl = List.of(1, Permissions.ALL, "name", "*");
        assertEquals(0, bob.call(OpCode.CREATE.code(), "/home", "", homeAcl, 0).error());
        assertEquals(
                0, bob.call(OpCode.CREATE.code(), "/home/bob", "", homeAcl, 0).error());
        assertEquals(0, bob.raw.setData("/home/bob", "x", -1).error());
        assertEquals(
                NO_AUTH,
                bob.call(OpCode.CREATE.code(), "/home/carol", "", homeAcl, 0).error());
        assertEquals(
                NO_AUTH,
                bob.call(OpCode.CREATE.code(), create("/home/bob/open")).error());
        assertEquals(NO_AUTH, bob.call(OpCode.DELETE.code(), "/home/bob", -1).error(), "the matcher throws");
        assertEquals(
                NO_AUTH, client("name", "carol").raw.getData("/home/bob", false).error());
    }

    /** Accepts any name. Its one ACL entry gives each user a subtree, in which new ACLs must use this scheme. */
    private final class HomeDirectoryScheme implements AuthSchemeProvider, AuthScheme {
        @Override
        public String id() {
            return "name";
        }

        @Override
        public AuthScheme create(PluginContext context) {
            return this;
        }

        @Override
        public String scheme() {
            return "name";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return name ->
                    new AuthStep.Identities(List.of(new String(name, StandardCharsets.UTF_8)), loginsAreValid::get);
        }

        @Override
        public boolean valid(String id) {
            return id.equals("*");
        }

        @Override
        public boolean matches(String identity, String expression) {
            return valid(expression);
        }

        @Override
        public Optional<AccessMatcher> accessMatcher() {
            return Optional.of((identity, expression, request) -> {
                if (request.permission() == Permissions.DELETE) {
                    throw new IllegalStateException();
                }
                return (request.path() + "/").startsWith("/home/" + identity + "/")
                        && request.newAcl().stream()
                                .allMatch(entry -> entry.id().scheme().equals("name"));
            });
        }

        @Override
        public boolean expandsAuth() {
            return false;
        }
    }
}
