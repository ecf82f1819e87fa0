package io.zookit.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.client.SteppedClient;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DefaultAclTest {
    private static ClientOptions withProperty(ClientOptions options, String acl) {
        return options.withProperties(Map.of(ClientOptions.DEFAULT_ACL, acl));
    }

    @Test
    void appliesWhereTheCallerSpecifiesNoAclButNotToRecipes(@TempDir Path directory) {
        try (LocalServer server = new LocalServer(directory);
                Client client = Client.connect(
                        withProperty(ClientOptions.of(server.connectString()), "auth::cdrwa, world:anyone:r"))) {
            BlockingClient zk = client.blocking();
            zk.authenticate("digest", "app:secret".getBytes(UTF_8));
            zk.create("/short", null, CreateMode.PERSISTENT);
            zk.createWithParents("/parent/child", null, CreateMode.PERSISTENT);
            zk.multi(List.of(
                    new Change.Create("/multi", null),
                    new Change.Create("/open", null, CreateMode.PERSISTENT, Acl.OPEN_UNSAFE, 0)));
            Group.join(client, "/group", "name", "text");
            for (String path : List.of("/short", "/parent", "/parent/child", "/multi")) {
                List<Acl> acl = zk.accessList(path).entries();
                assertEquals("digest", acl.get(0).id().scheme(), path);
                assertEquals(Acl.READ_UNSAFE, acl.subList(1, acl.size()), path);
            }
            assertEquals(Acl.OPEN_UNSAFE, zk.accessList("/open").entries());
            assertEquals(Acl.OPEN_UNSAFE, zk.accessList("/group/name").entries());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "auth", "auth::all", "auth::r,"})
    void aMalformedPropertyIsRejected(String acl) {
        ClientOptions options = withProperty(ClientOptions.of("any"), acl);
        String message = assertThrows(IllegalArgumentException.class, () -> new SteppedClient(options, warning -> {}))
                .getMessage();
        assertTrue(message.contains(ClientOptions.DEFAULT_ACL), message);
    }
}
