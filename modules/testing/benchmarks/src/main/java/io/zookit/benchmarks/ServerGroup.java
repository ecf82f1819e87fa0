package io.zookit.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a standalone server or an ensemble. Each server has its own port and temporary directory. Closing
 * the group deletes the directories.
 */
final class ServerGroup implements LoadTarget {
    private static final int LEADER_TRIES = 1_800;
    private static final long LEADER_PAUSE_MILLIS = 100;

    private final ServerCommand command;
    private final List<ServerResources> sites = new ArrayList<>();
    private final List<ServerProcess> servers = new CopyOnWriteArrayList<>();
    private @Nullable ServerGroup gateway;

    private ServerGroup(ServerCommand command) {
        this.command = command;
    }

    /**
     * Starts the servers and waits until each accepts sessions.
     *
     * @param parent the parent directory of the sites
     * @param size the number of servers; 1 for standalone
     * @throws IOException if a server fails to start; the message includes its output
     */
    static ServerGroup start(ServerCommand command, Path parent, int size) throws IOException, InterruptedException {
        return start(command, parent, size, resources -> {});
    }

    /** Adds files to a site before its server starts. */
    @FunctionalInterface
    interface Preparation {
        void prepare(ServerResources resources) throws IOException;
    }

    /** Like {@link #start(ServerCommand, Path, int)}, but prepares each site first. */
    static ServerGroup start(ServerCommand command, Path parent, int size, Preparation preparation)
            throws IOException, InterruptedException {
        return start(command, parent, size, preparation, null);
    }

    /** Like {@link #start(ServerCommand, Path, int)}, optionally with mutual TLS on all ports. */
    static ServerGroup start(ServerCommand command, Path parent, int size, boolean secure)
            throws IOException, InterruptedException {
        return start(command, parent, size, resources -> {}, secure ? ServerKeys.in(parent) : null);
    }

    private static ServerGroup start(
            ServerCommand command, Path parent, int size, Preparation preparation, @Nullable ServerKeys keys)
            throws IOException, InterruptedException {
        ServerGroup group = new ServerGroup(command);
        try {
            for (int number = 0; number < size; number++) {
                ServerResources resources = ServerResources.below(parent, group.sites);
                group.sites.add(keys == null ? resources : resources.secured(keys));
            }
            if (size > 1) {
                ServerResources.join(group.sites);
            }
            for (ServerResources resources : group.sites) {
                preparation.prepare(resources);
                group.servers.add(ServerProcess.launch(command, resources));
            }
            for (ServerProcess server : group.servers) {
                server.awaitSession();
            }
            if (command.name().endsWith(ServerCommand.GATEWAY_SUFFIX)) {
                group.startGateway(parent);
            }
            return group;
        } catch (IOException | InterruptedException failure) {
            group.close();
            throw failure;
        }
    }

    private void startGateway(Path parent) throws IOException, InterruptedException {
        String members = addresses().stream().map(ServerResources::text).collect(Collectors.joining(","));
        ServerCommand script = command.script("zkGateway.sh", "--servers", members, "--port", "{port}");
        gateway = start(script.named("gateway"), parent, 1);
    }

    /** Returns the index of the leader. */
    int leader() throws IOException {
        for (int place = 0; place < servers.size(); place++) {
            if (servers.get(place).isAlive()
                    && FourLetterClient.ask(sites.get(place).address(), "srvr").contains("Mode: leader")) {
                return place;
            }
        }
        throw new IOException(command.name() + ": no server leads");
    }

    /** Waits until there is a leader, for example after a restart, and returns its index. */
    int awaitLeader() throws IOException, InterruptedException {
        for (int left = LEADER_TRIES; ; left--) {
            try {
                return leader();
            } catch (IOException notYet) {
                if (left == 0 || servers.stream().noneMatch(ServerProcess::isAlive)) {
                    throw notYet;
                }
                Thread.sleep(LEADER_PAUSE_MILLIS);
            }
        }
    }

    /** Returns the latest process of each server. Thread-safe. */
    List<ServerProcess> servers() {
        return List.copyOf(servers);
    }

    ServerResources resources(int place) {
        return sites.get(place);
    }

    /** Waits until a server has created a session, for which it must have applied all earlier writes. */
    void awaitSession(int place) throws IOException, InterruptedException {
        servers.get(place).awaitSession();
    }

    /** Kills a server to simulate a crash. */
    void kill(int place) throws InterruptedException {
        servers.get(place).kill();
    }

    /** Kills all servers. Thread-safe. */
    void killAll() throws InterruptedException {
        for (ServerProcess server : servers) {
            server.kill();
        }
    }

    /** Suspends a server with SIGSTOP to simulate the loss of its host. */
    void freeze(int place) throws IOException, InterruptedException {
        // The signal is asynchronous, so the server can still acknowledge a write after kill has returned.
        String stopAndWait = "kill -STOP $0 && while ps -o state= -p $0 | grep -q '[RSD]'; do :; done";
        Process signal = new ProcessBuilder(
                        "sh",
                        "-c",
                        stopAndWait,
                        String.valueOf(servers.get(place).id()))
                .inheritIO()
                .start();
        if (signal.waitFor() != 0) {
            throw new IOException(name() + ": the server could not be suspended");
        }
    }

    /** Restarts a stopped server, and waits until it has created a session and responded to a request. */
    void restart(int place) throws IOException, InterruptedException {
        servers.set(place, ServerProcess.launch(command, sites.get(place)));
        awaitSession(place);
    }

    @Override
    public String name() {
        return command.name();
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return gateway != null
                ? gateway.addresses()
                : sites.stream().map(ServerResources::address).toList();
    }

    @Override
    public List<Long> processes() {
        List<Long> processes =
                new ArrayList<>(servers.stream().map(ServerProcess::id).toList());
        if (gateway != null) {
            processes.addAll(gateway.processes());
        }
        return processes;
    }

    @Override
    public LoadResult under(Load load) throws IOException {
        try {
            return load.run();
        } catch (IOException failure) {
            String states = servers.stream().map(ServerProcess::state).collect(Collectors.joining("\n"));
            throw new IOException("%s failed: %s.%n%s".formatted(name(), failure.getMessage(), states), failure);
        }
    }

    @Override
    public void close() {
        if (gateway != null) {
            gateway.close();
        }
        close(servers, sites);
    }

    /** Stops servers, and then deletes their directories. */
    static void close(List<ServerProcess> servers, List<ServerResources> sites) {
        servers.forEach(ServerProcess::close);
        for (ServerResources resources : sites) {
            try {
                resources.close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
