package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PipelinedSession;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The session commands on a standalone server, and beside an Apache ZooKeeper member. */
class SessionCommandIT {
    @TempDir
    Path directory;

    @Test
    void aStandaloneServerListsSeveralPagesAndRefusesAClosedSession() throws Exception {
        int abandoned = 450;
        try (Member server = Member.standalone(
                        Distribution.built(),
                        directory,
                        superuser(),
                        "forceSync=no",
                        "maxClientCnxns=0",
                        "tickTime=2000",
                        "minSessionTimeout=600000",
                        "maxSessionTimeout=600000");
                Client client = Client.connect(server)) {
            for (int i = 0; i < abandoned; i++) {
                new PipelinedSession(server.clientPort()).close();
            }
            client.zk().create("/lock", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            String address = server.connectString();

            // The list includes the client and the tool.
            assertEquals(
                    abandoned + 2,
                    Documents.list(
                                    tool("session", "list", "--json", "--server", address)
                                            .expect(0)
                                            .json(),
                                    "sessions")
                            .size());

            String script =
                    Distribution.built().directory().resolve("bin/zkTool.sh").toString();
            try (Running close = Running.start(
                    directory, credentials(), List.of(script, "session", "close", "--server", address, id(client)))) {
                close.awaitLine("no longer served");
                client.await(KeeperState.Disconnected);
                tool("owner", "--server", address + "/lock", "/").expect(0, id(client), "closing", "127.0.0.1");

                tool("session", "close", "--now", "--server", address, id(client))
                        .expect(0, "that it owned: 1");
                client.await(KeeperState.Expired);
                assertEquals(0, close.exitCode(), close::text);
            }
            tool("owner", "--server", address, "/lock").expect(1, "does not exist");
        }
    }

    @Test
    void anApacheMemberIsMissingAndItsSessionsHaveNoLease() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, Member.Kind.APACHE, Member.Kind.OURS, Member.Kind.OURS)
                .with(Timing.CHECK)
                .with(superuser())) {
            ensemble.start(2);
            ensemble.start(3);
            ensemble.awaitAll();
            ensemble.start(1);
            ensemble.awaitAll();
            try (Client client = Client.connect(ensemble.member(1).connectString())) {
                String servers = ensemble.connectString();

                tool("session", "list", "--server", servers)
                        .expect(1, id(client) + "  unknown", "Server 1 is missing: it runs Apache ZooKeeper");
                tool("session", "close", "--server", servers, id(client)).expect(0, "its client notices nothing");

                client.await(KeeperState.Expired);
            }
        }
    }

    private static String superuser() throws Exception {
        return "DigestAuthenticationProvider.superDigest="
                + DigestAuthenticationProvider.generateDigest("super:secret");
    }

    private static Map<String, String> credentials() {
        return Map.of("ZK_AUTH", "digest:super:secret");
    }

    private static String id(Client client) {
        return "0x" + Long.toHexString(client.zk().getSessionId());
    }

    private ToolRun tool(String... arguments) throws Exception {
        return ToolRun.tool(directory, credentials(), arguments);
    }
}
