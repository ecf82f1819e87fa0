package io.zookit.simulator;

import io.zookit.simulator.world.RandomStream;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Accepts the client connections of one simulated server process over the simulated network. */
final class SimulatedTransport implements Transport {
    private final World world;
    private final ServerProcess process;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Set<ClientLink> links = new LinkedHashSet<>();
    private @Nullable ConnectionHandler handler;

    SimulatedTransport(World world, ServerProcess process) {
        this.world = world;
        this.process = process;
    }

    @Override
    public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler clients) {
        handler = clients;
        return address;
    }

    @Override
    public void execute(Runnable task) {
        tasks.addLast(task);
        process.enter(this::runNext);
    }

    private void runNext() {
        Runnable task = tasks.pollFirst();
        if (task != null) {
            task.run();
        }
    }

    /** Runs all queued tasks, because another thread is waiting for them. */
    void runAll() {
        while (!tasks.isEmpty()) {
            runNext();
        }
    }

    /** Returns the total bytes that clients have not read. */
    long unreadBytes() {
        long bytes = 0;
        for (ClientLink link : links) {
            bytes += link.pendingBytes();
        }
        return bytes;
    }

    /** Accepts a client connection. */
    void accept(int client, io.zookit.simulator.world.SimulatedConnection<ClientFrame> line) {
        ConnectionHandler clients = handler;
        if (clients == null) {
            line.close(false);
            return;
        }
        ClientLink link = new ClientLink(world, process, client, line, clients, links::remove);
        links.add(link);
        line.setAcceptorEndpoint(link);
        link.open();
    }

    /** Called when the process dies, possibly together with its machine. */
    void die(boolean powerIsLost, RandomStream random) {
        for (ClientLink link : List.copyOf(links)) {
            link.die(powerIsLost, random);
        }
        links.clear();
    }

    @Override
    public void close() {
        links.clear();
    }
}
