package io.zookit.assembly.clients;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("premerge")
class ChrootIT {
    private static final List<ACL> OPEN = Ids.OPEN_ACL_UNSAFE;

    private static Member server;

    @BeforeAll
    static void startTheServer(@TempDir Path directory) throws Exception {
        server = Member.standalone(Distribution.built(), directory);
    }

    @AfterAll
    static void stopTheServer() {
        server.close();
    }

    @Test
    void tenantsWithTheSamePathsAreIsolated() throws Exception {
        try (Client outside = Client.connect(server)) {
            outside.zk().create("/red", null, OPEN, CreateMode.PERSISTENT);
            outside.zk().create("/blue", null, OPEN, CreateMode.PERSISTENT);
            try (Client red = Client.connect(server.connectString() + "/red");
                    Client blue = Client.connect(server.connectString() + "/blue")) {
                red.zk().create("/app", bytes("red"), OPEN, CreateMode.PERSISTENT);
                assertNull(blue.zk().exists("/app", true));
                assertEquals("/app/n-0000000000", sequential(red));
                blue.zk().create("/app", bytes("blue"), OPEN, CreateMode.PERSISTENT);
                assertEquals("/app/n-0000000000", sequential(blue));

                assertEquals("/app", blue.nextNodeEvent().getPath());
                assertEquals("red", text(red.zk().getData("/app", true, null)));
                assertEquals(List.of("app"), red.zk().getChildren("/", false));
                blue.zk().setData("/app", bytes("bluer"), 0);
                assertEquals(List.of(), red.nodeEventsUntilNow());
                assertEquals("red", text(outside.zk().getData("/red/app", false, null)));
                assertThrows(IllegalArgumentException.class, () -> red.zk().getData("/../blue/app", false, null));
            }
        }
    }

    @Test
    void missingChrootIsEmptyUntilCreated() throws Exception {
        try (Client inside = Client.connect(server.connectString() + "/missing")) {
            assertThrows(
                    KeeperException.NoNodeException.class, () -> inside.zk().getChildren("/", false));
            assertThrows(
                    KeeperException.NoNodeException.class,
                    () -> inside.zk().create("/a", null, OPEN, CreateMode.PERSISTENT));
            inside.zk().create("/", null, OPEN, CreateMode.PERSISTENT);
            inside.zk().create("/a", null, OPEN, CreateMode.PERSISTENT);
            assertEquals(List.of("a"), inside.zk().getChildren("/", false));
        }
    }

    private static String sequential(Client client) throws Exception {
        return client.zk().create("/app/n-", null, OPEN, CreateMode.EPHEMERAL_SEQUENTIAL);
    }
}
