package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.PluginCompiler;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the plugins that the authentication and authorization guides show. */
@Tag("premerge")
class GuidePluginsIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void onlyTheHolderOfTheKeyCreatesItsHome() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        PluginCompiler.build(
                directory.resolve("auth"),
                kit,
                Maven.source().resolve("docs/examples/auth-key"),
                kit.plugins().resolve("auth-guide"));
        Path project = directory.resolve("authorization");
        Distribution.copy(Maven.source().resolve("templates/authorization-plugin/src"), project.resolve("src"));
        Page.of("docs/extend/writing-an-authorization-plugin.md").writeAll(project);
        PluginCompiler.build(project, kit, project, kit.plugins().resolve("authorization-guide"));
        byte[] key = Client.bytes("s3cret");
        String hash =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));

        try (Member server = Member.standalone(
                        kit,
                        directory.resolve("server"),
                        "plugin.auth=world,key",
                        "auth.key.sha256=" + hash,
                        "plugin.authorization=paths",
                        "authorization.paths.scheme=key");
                Client client = Client.connect(server)) {
            create(client, "/home");
            assertThrows(NoAuthException.class, () -> create(client, "/home/holder"));
            client.zk().addAuthInfo("key", key);
            create(client, "/home/holder");
            assertThrows(NoAuthException.class, () -> create(client, "/home/other"));
        }
    }

    private static void create(Client client, String path) throws Exception {
        client.zk().create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
}
