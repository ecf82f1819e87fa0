package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resources that a server keeps across restarts: a free loopback port, and a temporary directory that is deleted on
 * close.
 *
 * @param directory holds the configuration and data
 * @param address the client address
 */
record ServerResources(Path directory, InetSocketAddress address) implements AutoCloseable {
    /** Keeps idle sessions alive while thousands of others are opened, even on a slow machine. */
    static final Map<String, String> LONG_SESSIONS = Map.of("maxSessionTimeout", "600000");

    /** Creates a site under {@code parent}, which also selects the disk. */
    static ServerResources below(Path parent) throws IOException {
        return below(parent, List.of());
    }

    /** Like {@link #below(Path)}, with a port that differs from those of other sites whose servers have not started. */
    static ServerResources below(Path parent, List<ServerResources> others) throws IOException {
        Path directory =
                Files.createTempDirectory(Files.createDirectories(parent).toAbsolutePath(), "server-");
        ServerResources resources = new ServerResources(
                directory, new InetSocketAddress(InetAddress.getLoopbackAddress(), freePort(clientPorts(others))));
        resources.configure(Map.of());
        return resources;
    }

    /** Returns this site with mutual TLS on all ports. */
    ServerResources secured(ServerKeys keys) throws IOException {
        ServerResources resources = new ServerResources(directory, new SecureAddress(address, keys));
        resources.configure(Map.of());
        return resources;
    }

    /** Formats an address for a connect string. */
    static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    Path config() {
        return directory.resolve("zoo.cfg");
    }

    Path data() {
        return directory.resolve("data");
    }

    Path output() {
        return directory.resolve("output.txt");
    }

    /**
     * Writes the configuration. It is the same for every server, and leaves all performance settings at their defaults.
     */
    void configure(Map<String, String> more) throws IOException {
        String portKey = address instanceof SecureAddress ? "secureClientPort" : "clientPort";
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=2000",
                "dataDir=" + data(),
                portKey + "=" + address.getPort(),
                portKey + "Address=127.0.0.1",
                "maxClientCnxns=0",
                "forceSync=yes",
                "admin.enableServer=false"));
        if (address instanceof SecureAddress secure) {
            secure.keys().serverSettings().forEach((key, value) -> lines.add(key + "=" + value));
        }
        more.forEach((key, value) -> lines.add(key + "=" + value));
        Files.write(config(), lines);
    }

    /** Adds keys to the configuration, or replaces their values. */
    void set(Map<String, String> settings) throws IOException {
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            List<String> lines = new ArrayList<>(Files.readAllLines(config()));
            lines.removeIf(line -> line.startsWith(setting.getKey() + "="));
            lines.add(setting.getKey() + "=" + setting.getValue());
            Files.write(config(), lines);
        }
    }

    /** Configures the servers of these sites as one ensemble, with ids starting at 1. */
    static void join(List<ServerResources> sites) throws IOException {
        Map<String, String> members = new LinkedHashMap<>();
        members.put("initLimit", "10");
        members.put("syncLimit", "5");
        Set<Integer> taken = clientPorts(sites);
        for (int place = 0; place < sites.size(); place++) {
            members.put("server." + (place + 1), "127.0.0.1:" + freePort(taken) + ":" + freePort(taken));
        }
        for (int place = 0; place < sites.size(); place++) {
            ServerResources resources = sites.get(place);
            resources.configure(members);
            Path data = Files.createDirectories(resources.data());
            Files.writeString(data.resolve("myid"), Integer.toString(place + 1));
        }
    }

    /** Returns the zxids of the completed snapshots. */
    NavigableSet<Long> snapshots() throws IOException {
        return SnapshotFiles.completed(data());
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static Set<Integer> clientPorts(List<ServerResources> sites) {
        return sites.stream()
                .map(resources -> resources.address().getPort())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Adds a new port to {@code taken} and returns it. The system may offer a port repeatedly until it is bound. */
    private static int freePort(Set<Integer> taken) throws IOException {
        int port = freePort();
        while (!taken.add(port)) {
            port = freePort();
        }
        return port;
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
