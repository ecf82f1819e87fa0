package io.zookit.consensus.zab;

import io.zookit.ports.Ports;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A few servers on loopback, each with a storage that outlives it. */
final class TestEnsemble implements AutoCloseable {
    private final StorageProvider storages;
    private final Path root;
    private final Map<Long, TinyServer> running = new TreeMap<>();
    private final StringBuilder members = new StringBuilder();
    private final Map<String, String> further = new HashMap<>();
    private final List<String> missing = new ArrayList<>();
    private PeerSockets network = PeerSockets.plain();
    private boolean protectsData;

    /** Ports of servers that never ran, kept open so that no other process gets them. */
    private final Map<Integer, ServerSocket> held = new HashMap<>();

    /**
     * @param storages creates storages that outlive the servers
     * @param root the parent of the servers' directories
     * @param roles the roles of the servers 1, 2, ...
     */
    TestEnsemble(StorageProvider storages, Path root, String... roles) {
        this.storages = storages;
        this.root = root;
        for (int i = 0; i < roles.length; i++) {
            members.append("server.%d=127.0.0.1:%d:%d:%s%n".formatted(i + 1, freePort(), freePort(), roles[i]));
        }
    }

    /** Adds a setting for the servers that are started from now on. */
    TestEnsemble with(String name, String value) {
        further.put(name, value);
        return this;
    }

    /** Makes the servers that are started from now on demand proofs of membership. */
    TestEnsemble protectingData() {
        protectsData = true;
        return this;
    }

    /** Sets the network of the servers that are started from now on. */
    TestEnsemble over(PeerSockets other) {
        network = other;
        return this;
    }

    /** Makes the first thread of a role fail to start, in the servers that are started from now on. */
    TestEnsemble missing(String role) {
        missing.add(role);
        return this;
    }

    /** Adds the line of a server that is to join, and returns it in the format of a request. */
    String oneMore(String role) {
        return oneMore(role, "127.0.0.1");
    }

    /** Like {@link #oneMore(String)}, with another name of the loopback address. */
    String oneMore(String role, String host) {
        long id = members.toString().lines().count() + 1;
        String line =
                "server.%d=%s:%d:%d:%s;127.0.0.1:%d".formatted(id, host, freePort(), freePort(), role, freePort());
        members.append(line).append(System.lineSeparator());
        return line;
    }

    /** Gives a server new ports in the lines of the servers that are started from now on. */
    void move(long id) {
        String old = ":%d:%d:".formatted(port(id, false), port(id, true));
        int start = members.indexOf(old);
        members.replace(start, start + old.length(), ":%d:%d:".formatted(freePort(), freePort()));
    }

    TestEnsemble startAll() {
        for (long id = 1; id <= members.toString().lines().count(); id++) {
            start(id);
        }
        return this;
    }

    Path directory(long id) {
        return root.resolve("server-" + id);
    }

    private Storage storage(long id) {
        return storages.create(new ServerSurroundings(directory(id), storages.settings(), Map.of()));
    }

    private int freePort() {
        try {
            ServerSocket socket = new ServerSocket(Ports.free(), 50, InetAddress.getLoopbackAddress());
            held.put(socket.getLocalPort(), socket);
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, String> settings(long id) {
        Map<String, String> settings = new HashMap<>(further);
        settings.put("members", members.toString());
        settings.put("serverId", String.valueOf(id));
        settings.put("tickTime", "200");
        settings.put("initLimit", "50");
        settings.put("syncLimit", "15");
        if (further.containsKey("configFile")) {
            settings.put(
                    "configFile",
                    directory(id).resolve(further.get("configFile")).toString());
        }
        return settings;
    }

    /** Listens on a member's address. */
    ServerSocket listen(InetSocketAddress address) throws IOException {
        ServerSocket socket;
        synchronized (held) {
            socket = held.remove(address.getPort());
        }
        return socket != null ? socket : PeerSockets.plain().listen(address);
    }

    TinyServer start(long id) {
        ServerSurroundings surroundings = new ServerSurroundings(directory(id), settings(id));
        missing.forEach(surroundings::missing);
        TinyServer server = new TinyServer(storage(id), surroundings, new PeerSockets() {
            @Override
            public ServerSocket listen(InetSocketAddress address) throws IOException {
                return TestEnsemble.this.listen(address);
            }

            @Override
            public Socket dial(InetSocketAddress address, int timeoutMillis) throws IOException {
                return network.dial(address, timeoutMillis);
            }
        });
        running.put(id, server);
        if (protectsData) {
            server.protectData();
        }
        server.start();
        return server;
    }

    void stop(long id) {
        running.remove(id).close();
    }

    /** Changes the storage of a stopped server. */
    void change(long id, Consumer<Storage> change) {
        try (Storage storage = storage(id)) {
            storage.open();
            change.accept(storage);
        }
    }

    TinyServer server(long id) {
        return running.get(id);
    }

    long port(long id, boolean election) {
        String line = members.toString().lines().toList().get((int) id - 1);
        return Long.parseLong(line.split(":")[election ? 2 : 1]);
    }

    Collection<TinyServer> all() {
        return running.values();
    }

    /** Waits until one server leads and all other running ones serve, and returns the leader's id. */
    long leader() {
        Waiting.until(
                () -> running.values().stream().allMatch(server -> server.role() != Role.LOOKING)
                        && running.values().stream()
                                        .filter(server -> server.role() == Role.LEADING)
                                        .count()
                                == 1,
                () -> "one server leads and all serve: " + describe());
        return running.entrySet().stream()
                .filter(entry -> entry.getValue().role() == Role.LEADING)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    List<Long> followers() {
        long leader = leader();
        List<Long> followers = new ArrayList<>(running.keySet());
        followers.remove(leader);
        return followers;
    }

    /** Creates a znode at the leader, and waits until all members that run have it. */
    void createEverywhere(String path) {
        Waiting.until(() -> server(leader()).create(path), () -> "a member leads");
        awaitEverywhere(path);
    }

    void awaitEverywhere(String path) {
        Waiting.until(
                () -> running.values().stream().allMatch(server -> server.has(path)),
                () -> "all members have " + path + ": " + describe());
    }

    String describe() {
        StringBuilder text = new StringBuilder();
        running.forEach((id, server) -> text.append("server %d: %s, 0x%x, stopped: %s%n"
                .formatted(id, server.role(), server.appliedZxid(), server.stopReason())
                .concat(server.members() + System.lineSeparator())));
        return text.toString();
    }

    @Override
    public void close() {
        running.values().forEach(TinyServer::close);
        running.clear();
        held.values().forEach(Sockets::close);
    }
}
