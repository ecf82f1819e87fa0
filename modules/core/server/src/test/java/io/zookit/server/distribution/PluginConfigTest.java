package io.zookit.server.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginConfigTest {
    @TempDir
    Path home = Path.of("");

    private Path source = home;
    private Path target = home;

    @BeforeEach
    void createFiles() throws IOException {
        source = Files.createDirectory(home.resolve("conf")).resolve("zoo.cfg");
        target = Files.createFile(home.resolve("member.cfg"));
    }

    private String copy(String... lines) throws IOException {
        Files.writeString(source, String.join("\n", lines));
        return String.join("\n", PluginConfigMain.complete(home, home, Map.of(), target, Map.of()));
    }

    private Map<Object, Object> copied() throws IOException {
        Properties entries = new Properties();
        entries.load(new StringReader(Files.readString(target)));
        return Map.copyOf(entries);
    }

    @Test
    void copiesSelectionsSettingsAndAliasesButNothingThatBelongsToOneServer() throws IOException {
        copy(
                "dataDir=/data",
                "clientPort=1",
                "session.secretFile=/secret",
                "plugin.consensus=single",
                "metrics.prometheus.httpPort=1",
                "management.console.users=a:b",
                "management.console.enabled=false",
                "plugin.auth=world,ldap",
                "auth.ldap.base=o=acme",
                "ldapHost=ldap");
        assertEquals(
                Map.of(
                        "management.console.enabled",
                        "false",
                        "plugin.auth",
                        "world,ldap",
                        "auth.ldap.base",
                        "o=acme",
                        "ldapHost",
                        "ldap"),
                copied());
    }

    @Test
    void reportsKeysInAnotherLetterCaseWithoutTheirValues() throws IOException {
        String messages = copy("PLUGIN.AUTH=ldap", "Auth.ldap.password=secret", "sessionRequireClientSASLAuth=true");
        assertEquals(Map.of(), copied());
        assertEquals(2, messages.lines().count(), messages);
        assertTrue(messages.startsWith("PLUGIN.AUTH in " + source + " has no effect"), messages);
        assertTrue(messages.contains("Auth.ldap.password"), messages);
        assertFalse(messages.contains("secret"), messages);
    }

    @Test
    void valuesSurviveAnySyntaxAndEncoding() throws IOException {
        Files.writeString(
                source,
                "  plugin.auth : world,\\\r\n  ldap\r\nauth.ldap.user ACME\\\\J\u00f6rg$1\\n2",
                StandardCharsets.ISO_8859_1);
        PluginConfigMain.complete(home, home, Map.of(), target, Map.of());
        assertEquals(Map.of("plugin.auth", "world,ldap", "auth.ldap.user", "ACME\\J\u00f6rg$1\n2"), copied());
    }

    @Test
    void theTargetsOwnLinesAndPropertiesTakePrecedence() throws IOException {
        Files.writeString(target, "plugin.storage=files");
        assertTrue(copy("plugin.storage=memory", "plugin.session=slow").contains("plugin.storage keeps its own value"));
        PluginConfigMain.complete(
                home,
                home,
                Map.of("zookeeper.plugin.authorization", "file"),
                target,
                Map.of("zookeeper.plugin.session", "buckets"));
        assertEquals(Map.of("plugin.storage", "files", "plugin.authorization", "file"), copied());
    }

    @Test
    void aSecondCopyReplacesTheFirst() throws IOException {
        Files.writeString(target, "tickTime=1");
        copy("plugin.storage=memory", "plugin.session=slow");
        Files.writeString(target, Files.readString(target) + "initLimit=2\n");
        copy("plugin.storage=files");
        assertEquals(Map.of("tickTime", "1", "initLimit", "2", "plugin.storage", "files"), copied());
    }

    @Test
    void aGeneratedSuperuserGetsItsPlugins() throws IOException {
        Files.createDirectories(home.resolve("plugins/auth-digest"));
        Files.createDirectories(home.resolve("plugins/auth-super"));
        copy("plugin.auth=world, digest");
        assertEquals("world, digest", copied().get("plugin.auth"));
        Files.writeString(target, "DigestAuthenticationProvider.superDigest=super:x");
        copy("plugin.auth=world, digest");
        assertEquals("world, digest,super", copied().get("plugin.auth"));
    }

    @Test
    void namesTheFilesThatServersNeedWithoutRevealingSecrets() throws IOException {
        Path policy = Files.createFile(home.resolve("conf/policy"));
        String messages = copy(
                "plugin.storage=encrypted+files",
                "storage.encrypted.keyFile=/absent/keys",
                "authorization.file.location=conf/policy",
                "auth.hmac.key=/c2VjcmV0");
        assertEquals(policy.toString(), copied().get("authorization.file.location"));
        assertTrue(
                messages.contains("storage.encrypted.keyFile names") && messages.contains(policy.toString()), messages);
        assertFalse(messages.contains("c2VjcmV0") || messages.contains("WARNING"), messages);
    }

    @Test
    void aFileOfTheDistributionGetsItsPathOnTheServersHost() throws IOException {
        Files.createFile(home.resolve("conf/policy"));
        Files.writeString(source, "authorization.file.location=./conf/policy");
        String messages = PluginConfigMain.complete(home, Path.of("/opt/zookit"), Map.of(), target, Map.of())
                .toString();
        assertEquals(Map.of("authorization.file.location", "/opt/zookit/conf/policy"), copied());
        assertTrue(messages.contains("/opt/zookit/conf/policy"), messages);
    }

    @Test
    void warnsOnlyIfServersMightShareTheirData() throws IOException {
        assertFalse(copy("plugin.storage=sql", "storage.sql.cacheBytes=100").contains("WARNING"));
        assertTrue(copy("plugin.storage=sql", "storage.sql.url=jdbc:h2:zk").contains("WARNING: storage.sql.url"));
    }

    @Test
    void theCopyIsAsPrivateAsItsSource() throws IOException {
        Files.setPosixFilePermissions(Files.createFile(source), PosixFilePermissions.fromString("r--------"));
        PluginConfigMain.complete(home, home, Map.of("zookeeper.auth.ldap.password", "x"), target, Map.of());
        assertTrue(PosixFilePermissions.toString(Files.getPosixFilePermissions(target))
                .matches("rw--.--.-"));
    }

    @Test
    void anUnreadableSourceIsAnErrorAndAMissingOneIsNot() throws IOException {
        assertEquals(Map.of(), PluginConfig.of(home, Map.of()).entries());
        Files.createDirectory(source);
        assertThrows(IOException.class, () -> PluginConfig.of(home, Map.of()));
    }
}
