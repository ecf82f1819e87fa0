package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.config.PluginDefaults;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

        Config withId = buildThenWriteMyid(";;2281");
        assertEquals(
                new ServerIdentity(1, Optional.empty(), Optional.of(new InetSocketAddress(2281))),
                ServerIdentity.of(withId));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ";2181"})
    void aMemberWithoutAClientPortGetsNone(String portOfOther) throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        String text = "dataDir=" + directory
                + "\ninitLimit=10\nsyncLimit=5\nserver.1=zk1:2888:3888\nserver.2=zk2:2888:3888" + portOfOther;
        Config config = Config.parse("zoo.cfg", text, Map.of()).withServerId();
        assertEquals(new ServerIdentity(1, Optional.empty(), Optional.empty()), ServerIdentity.of(config));
        assertTrue(config.problems().toString().contains("this member serves no clients"), config.problems()::toString);
    }

    @Test
    void aFileWithoutAClientPortExposesNoStandaloneServer() {
        Config config = Config.parse("zoo.cfg", "dataDir=" + directory, Map.of());
        ServerIdentity identity = ServerIdentity.of(config.withServerId());
        assertEquals(Optional.of(new InetSocketAddress("127.0.0.1", 0)), identity.clients());
    }

    private Config buildThenWriteMyid(String clientFields) throws IOException {
        Config.Builder builder = Config.builder().dataDir(directory);
        for (int id = 1; id <= 3; id++) {
            builder.set("server." + id, "zk" + id + ":2888:3888" + clientFields);
        }
        Config config = builder.set("initLimit", 10).set("syncLimit", 5).build();
        Files.writeString(directory.resolve("myid"), "1");
        return config.withServerId();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ";2181", ";127.0.0.1:2181", ";2281", ";;2281", ";2181;127.0.0.1:2281"})
    void theListenersDoNotDependOnWhenMyidIsWritten(String clientFields) throws IOException {
        List<String> keys = List.of("clientPort=2182", "clientPortAddress=127.0.0.1", "secureClientPort=2281");
        for (int subset = 0; subset < 1 << keys.size(); subset++) {
            Config.Builder builder =
                    Config.builder().dataDir(directory).set("initLimit", 10).set("syncLimit", 5);
            builder.set("server.1", "zk1:2888:3888" + clientFields).set("server.2", "zk2:2888:3888;2191;2291");
            BitSet.valueOf(new long[] {subset}).stream()
                    .mapToObj(index -> keys.get(index).split("=", 2))
                    .forEach(entry -> builder.set(entry[0], entry[1]));
            Files.deleteIfExists(directory.resolve("myid"));
            Config late = builder.build();
            Files.writeString(directory.resolve("myid"), "2");
            Config replaced = builder.build();
            Files.writeString(directory.resolve("myid"), "1");
            Config early = builder.build();

            for (Config config : List.of(late.withServerId(), replaced.withServerId())) {
                assertEquals(ServerIdentity.of(early), ServerIdentity.of(config));
                assertEquals(PluginDefaults.implied(early), PluginDefaults.implied(config));
                assertEquals(early.problems(), config.problems());
            }
        }
    }
}
