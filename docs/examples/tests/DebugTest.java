import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.junit.ZookitExtension;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DebugTest {
    // The server runs in this JVM, and finds the project's plugin. Select yours as in zoo.cfg.
    @RegisterExtension
    final ZookitExtension zookit = ZookitExtension.standalone().set("plugin.storage", "journal");

    @Test
    void aWriteSurvivesARestart() throws Exception {
        byte[] data = {1, 2, 3};
        try (Client client = Client.connect(ClientOptions.of(zookit.connectString()))) {
            client.blocking().createWithParents("/hello", data, CreateMode.PERSISTENT, Acl.OPEN_UNSAFE, 0);
        }
        zookit.restart();
        try (Client client = Client.connect(ClientOptions.of(zookit.connectString()))) {
            assertArrayEquals(data, client.blocking().get("/hello").bytes());
        }
    }
}
