package io.zookit.authorization.file;

import static io.zookit.model.Permissions.ADMIN;
import static io.zookit.model.Permissions.CREATE;
import static io.zookit.model.Permissions.DELETE;
import static io.zookit.model.Permissions.READ;
import static io.zookit.model.Permissions.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Id;
import io.zookit.spi.SettingException;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.AuthorizerProvider;
import io.zookit.tck.AuthorizerContract;
import io.zookit.tck.PluginUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract tests with the sample policy, and tests the policy file. */
class FileAuthorizerTest extends AuthorizerContract {
    private static final Id ALICE = new Id("sasl", "alice");
    private static final Id TEAM = new Id("jwt", "@team-a");
    private static final Id BOB = new Id("sasl", "bob");

    @TempDir
    Path directory = Path.of("");

    @Override
    protected AuthorizerProvider provider() {
        return new FileAuthorizerProvider();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of("location", "src/test/resources/policy.txt");
    }

    @Override
    protected List<Access> allowed() {
        return List.of(
                new Access(BOB, "/", READ),
                new Access(BOB, "/a/secrets", READ),
                new Access(ALICE, "/a", ADMIN),
                new Access(ALICE, "/a/secret/key", READ),
                new Access(TEAM, "/a/b/c", WRITE),
                new Access(TEAM, "/a/lock-0000000000", CREATE),
                new Access(TEAM, "/a/b", DELETE));
    }

    @Override
    protected List<Access> denied() {
        return List.of(
                new Access(BOB, "/a/b", WRITE),
                new Access(TEAM, "/a/b", ADMIN),
                new Access(TEAM, "/ab", WRITE),
                new Access(TEAM, "/a0000000000", CREATE),
                new Access(TEAM, "/a/secret", READ),
                new Access(TEAM, "/a/secret/key", READ),
                new Access(ALICE, "/a/secret", DELETE));
    }

    private FileAuthorizer started(String... lines) throws IOException {
        FileAuthorizer authorizer = new FileAuthorizer(write(lines));
        authorizer.start();
        return authorizer;
    }

    private Path write(String... lines) throws IOException {
        return Files.write(directory.resolve("policy"), List.of(lines));
    }

    private static boolean bobReads(FileAuthorizer authorizer, String path) {
        return authorizer.allows(List.of(BOB), new AccessRequest(path, READ));
    }

    @Test
    void aZnodeWithoutARuleOrWithoutPermissionsIsDenied() throws IOException {
        FileAuthorizer authorizer = started("/a r sasl:bob", "/a/b - world:anyone");
        assertTrue(bobReads(authorizer, "/a"));
        assertFalse(bobReads(authorizer, "/") || bobReads(authorizer, "/a/b"));
    }

    @Test
    void fullAccessNeedsAllPermissionsInEverySubtree() throws IOException {
        List<Id> bob = List.of(BOB);
        assertTrue(started("/ cdrwa sasl:bob", "/a cdrwa world:anyone").allowsFullAccess(bob));
        assertFalse(started("/ cdrwa sasl:bob", "/a cdrw sasl:bob").allowsFullAccess(bob));
        assertFalse(started("/a cdrwa sasl:bob").allowsFullAccess(bob));
    }

    @Test
    void aReloadTakesEffectOnlyWhenItIsApplied() throws IOException {
        FileAuthorizer authorizer = started("/ r sasl:bob");
        assertEquals(Optional.empty(), authorizer.prepareReload());
        write("/ r sasl:alice");
        Runnable apply = authorizer.prepareReload().orElseThrow();
        assertTrue(bobReads(authorizer, "/"));
        apply.run();
        assertFalse(bobReads(authorizer, "/"));
    }

    @Test
    void anInvalidLineIsRejectedWithItsNumber() throws IOException {
        FileAuthorizer authorizer = started("/ r sasl:bob");
        for (String line : List.of(
                "/ r",
                "/ r bob",
                "/ x sasl:bob",
                "a r sasl:bob",
                "/a/ r sasl:bob",
                "/ r digest:bob",
                "/ r digest:bob:password",
                "/ r ip:10.0.0.0/8",
                "/ r ip:localhost",
                "/ r ip:10.0.0.256",
                "/ r ip:10.0.0",
                "/secret/* - world:anyone",
                "\"/secret/*\" - world:anyone",
                "\"/secret \" - world:anyone",
                "\"/secret\u00a0\" - world:anyone",
                "/t/+/secret - world:anyone",
                "/t/.../secret - world:anyone",
                "/ r sasl:\"*\"",
                "/ r sasl:\"alice, bob\"",
                "/ r digest:bob:Xk3vQ9mT2pL8wZ5rN7cY4bHs",
                "/ r sasl:alice:cdrwa",
                "/secret: - world:anyone",
                "/secret, - world:anyone",
                "/secret\u00a0 - world:anyone",
                "/secret\u200b - world:anyone",
                "/secret/... - world:anyone",
                "/locks/lock- - world:anyone",
                "/home/${user} r sasl:bob",
                "/a,/b - world:anyone",
                "'/a' - world:anyone",
                "/a - sasl:bob",
                "/ r sasl:alice, sasl:bob",
                "/ r sasl:alice,sasl:bob",
                "/ r sasl:*",
                "/ r sasl:bob // reads",
                "/ r sasl:bob#reads",
                "/ r sasl:bob;",
                "/ r world:everyone",
                "/ r auth:bob",
                "/ r x509:\"CN=a, O=b\"")) {
            write("# first", line);
            String message = assertThrows(IllegalArgumentException.class, authorizer::prepareReload)
                    .getMessage();
            assertTrue(message.contains("line 2: "), message);
        }
        assertTrue(bobReads(authorizer, "/"));
    }

    @Test
    void aByteOrderMarkAndCommentsAreIgnored() throws IOException {
        assertTrue(bobReads(started("\uFEFF# first", "/ r sasl:bob  # reads everything\r"), "/"));
    }

    @Test
    void quotedValuesAreLiteral() throws IOException {
        FileAuthorizer authorizer = started(
                "\"/a #+\" r sasl:bob # comment", "/b r x509:\"CN=a b,O=c\"", "/c r ip:::1", "/c r ip:10.0.0.255");

        assertTrue(bobReads(authorizer, "/a #+/x"));
        assertFalse(bobReads(authorizer, "/a #x"));
        assertTrue(authorizer.allows(List.of(new Id("x509", "CN=a b,O=c")), new AccessRequest("/b", READ)));
        for (String address : List.of("0:0:0:0:0:0:0:1", "10.0.0.255")) {
            assertTrue(authorizer.allows(List.of(new Id("ip", address)), new AccessRequest("/c", READ)));
        }
    }

    @Test
    void aMisleadingPolicyIsRejected() {
        assertThrows(IllegalArgumentException.class, () -> started("/ r world:anyone", "/ - sasl:bob"));
        assertThrows(IllegalArgumentException.class, () -> started("# no rule"));
    }

    @Test
    void withoutAFileTheServerDoesNotStart() {
        assertThrows(SettingException.class, () -> PluginUnderTest.create(provider(), Map.of()));
        assertThrows(NoSuchFileException.class, new FileAuthorizer(directory.resolve("missing"))::start);
    }
}
