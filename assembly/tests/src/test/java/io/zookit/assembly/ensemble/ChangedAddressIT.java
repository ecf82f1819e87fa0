package io.zookit.assembly.ensemble;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Hosts;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members whose addresses change while their names stay the same, like restarted pods. */
@Timeout(300)
@Tag("premerge")
class ChangedAddressIT {
    private static final int MEMBERS = 3;

    @TempDir
    Path directory = Path.of("");

    private final Map<Integer, Running> servers = new HashMap<>();

    private static String name(int place) {
        return "zk-" + place + ".prod.svc";
    }

    private void start(Hosts hosts, int place) throws Exception {
        Path home = directory.resolve(Integer.toString(place));
        Files.writeString(Files.createDirectories(home.resolve("data")).resolve("myid"), Integer.toString(place + 1));
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=1000",
                "initLimit=20",
                "syncLimit=5",
                "dataDir=" + home.resolve("data"),
                "clientPort=2181",
                "admin.enableServer=false"));
        IntStream.range(0, MEMBERS)
                .forEach(each -> lines.add("server." + (each + 1) + "=" + name(each) + ":2888:3888"));
        Path file = Files.write(home.resolve("zoo.cfg"), lines);
        servers.put(
                place,
                Running.start(
                        directory,
                        Map.of("ZOO_LOG_DIR", home.resolve("logs").toString()),
                        hosts.on(
                                place,
                                List.of(
                                        Distribution.built().script().toString(),
                                        "start-foreground",
                                        file.toString()))));
    }

    /** The others must reach each member at its new address, whichever side opens the connection. */
    @Test
    void membersAreReachedAtTheirNewAddresses() throws Exception {
        try (Hosts hosts = Hosts.named(
                directory,
                IntStream.range(0, MEMBERS).mapToObj(ChangedAddressIT::name).toList())) {
            for (int place = 0; place < MEMBERS; place++) {
                start(hosts, place);
            }
            for (Running server : servers.values()) {
                server.awaitLine("(leader|follower) in epoch");
            }
            for (int place = 0; place < MEMBERS; place++) {
                servers.get(place).kill();
                hosts.move(place);
                start(hosts, place);
                servers.get(place).awaitLine("(leader|follower) in epoch");
            }
        } finally {
            servers.values().forEach(Running::close);
        }
    }
}
