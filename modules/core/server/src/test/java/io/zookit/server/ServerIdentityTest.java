package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The addresses of an embedded member whose myid file is written after its configuration was built. */
class ServerIdentityTest {
    @TempDir
    Path directory = Path.of("");

    @Test
    void aPlaintextPortIsTakenFromTheServerLine() throws IOException {
        ServerIdentity identity = ServerIdentity.of(buildThenWriteMyid(";2181"));
        assertEquals(Optional.of(new InetSocketAddress(2181)), identity.clients());
    }

    @Test
    void aTlsOnlyMemberNeverGetsAPlaintextPort() throws IOException {
        Config withoutId = buildThenWriteMyid(";;2281");
        Exception refusal = assertThrows(DataDirectoryException.class, () -> ServerIdentity.of(withoutId));
        assertTrue(refusal.getMessage().contains("myid was written after"), refusal::getMessage);

        Config withId = buildThenWriteMyid(";;2281");
        assertEquals(
                new ServerIdentity(1, Optional.empty(), Optional.of(new InetSocketAddress(2281))),
                ServerIdentity.of(withId));
    }

    private Config buildThenWriteMyid(String clientFields) throws IOException {
        Config.Builder builder = Config.builder().dataDir(directory);
        for (int id = 1; id <= 3; id++) {
            builder.set("server." + id, "zk" + id + ":2888:3888" + clientFields);
        }
        Config config = builder.set("initLimit", 10).set("syncLimit", 5).build();
        Files.writeString(directory.resolve("myid"), "1");
        return config;
    }
}
