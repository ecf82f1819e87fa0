import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.junit.ZookitEnsemble;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class HelloTest {
    @RegisterExtension
    final ZookitEnsemble zookit = ZookitEnsemble.of(3);

    @Test
    void theOthersGoOnWithoutTheLeader() throws Exception {
        zookit.leader().stop();
        CountDownLatch connected = new CountDownLatch(1);
        try (ZooKeeper client = new ZooKeeper(zookit.connectString(), 10_000, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        })) {
            connected.await();
            client.create("/hello", "world".getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertEquals("world", new String(client.getData("/hello", false, null)));
        }
    }
}
