package io.zookit.damage;

import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The servers of one ensemble, which are not started yet. */
final class Ensemble implements AutoCloseable {
    private final List<Server> servers = new ArrayList<>();

    Ensemble(Path directory, Layout layout, int size) throws IOException {
        for (int id = 1; id <= size; id++) {
            Server server = new Server(directory.resolve("server" + id), layout);
            Files.writeString(server.dataDir.resolve("myid"), Integer.toString(id));
            servers.add(server.set("initLimit", 15)
                    .set("syncLimit", 15)
                    .set("reconfigEnabled", true)
                    .set("standaloneEnabled", false)
                    .set("consensus.zab.heartbeatTimeout", 20_000));
        }
        for (int id = 1; id <= size; id++) {
            String line = "127.0.0.1:" + Ports.free() + ":" + Ports.free();
            for (Server server : servers) {
                server.set("server." + id, line);
            }
        }
    }

    Server server(int id) {
        return servers.get(id - 1);
    }

    /** Starts servers, and waits until they serve. */
    void start(int... ids) {
        IntStream.of(ids).forEach(id -> server(id).start());
        IntStream.of(ids).forEach(id -> server(id).awaitServing());
    }

    /** Waits until every server has stored what any of them has applied. All of them must be serving. */
    void awaitStored() {
        long zxid = servers.stream().mapToLong(Server::zxid).max().orElseThrow();
        servers.forEach(server -> server.awaitStored(zxid));
    }

    String addresses() {
        return servers.stream().map(Server::connectString).collect(Collectors.joining(","));
    }

    void stop() {
        servers.forEach(Server::stop);
    }

    @Override
    public void close() {
        stop();
    }
}
