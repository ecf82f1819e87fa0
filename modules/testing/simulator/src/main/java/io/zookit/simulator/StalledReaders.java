package io.zookit.simulator;

import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import java.util.Collections;

/**
 * In some runs, connects many clients to one server at once. Each opens a normal session, requests large responses and
 * never reads them.
 */
final class StalledReaders {
    private static final int CLIENTS = 12;
    private static final int FIRST = 110;
    private static final int READ_REQUESTS = 8;
    private static final int TIMEOUT_MILLIS = 4_000;
    private static final long PAUSE_MICROS_MAX = 4_000_000;
    private static final long SESSION_MICROS = 300_000;

    private static final String PATH = "/long";
    private static final String VALUE = "x".repeat(700);
    private static final int PARTS = 60;

    /**
     * The number of unread bytes by which a server may exceed its global limit. It covers each client's small
     * responses, which the limit does not count, and the last large response.
     */
    static final long BYTES_MAX = (CLIENTS + 2) * (32L << 10);

    private final World world;
    private final int machine;
    private final RandomStream random;

    StalledReaders(World world) {
        this.world = world;
        machine = world.options.servers() + world.options.clients();
        random = world.random.named("silent readers");
    }

    /** Returns whether a client reads its responses. */
    static boolean reads(int client) {
        return client < FIRST;
    }

    void start() {
        if (world.options.has(Feature.STALLED_READERS)) {
            world.agenda.in(random.between(SESSION_MICROS, PAUSE_MICROS_MAX), this::connect);
        }
    }

    private void connect() {
        SimulatedServer server = random.of(world.servers);
        ServerProcess process = server.process();
        if (world.healed || process == null || !process.replica().isServing()) {
            return;
        }
        world.trace(0, "silent readers", server.id(), 0);
        for (int i = 0; i < CLIENTS; i++) {
            int client = FIRST + i;
            SimulatedConnection<ClientFrame> connection = world.network.connect(machine, server.machine());
            connection.setDialerEndpoint(new IgnoringEndpoint());
            process.enter(() -> process.replica().accept(client, connection));
            connection.send(true, new ClientFrame.Connect(0, 0, TIMEOUT_MILLIS));
            world.agenda.in(SESSION_MICROS, () -> sendRequests(connection));
        }
    }

    private static void sendRequests(SimulatedConnection<ClientFrame> connection) {
        int xid = 1;
        connection.send(true, new ClientFrame.Request(xid, new ClientOperation.Create(PATH, VALUE, false, false)));
        while (xid <= READ_REQUESTS) {
            connection.send(
                    true,
                    new ClientFrame.Request(++xid, new ClientOperation.ReadAll(Collections.nCopies(PARTS, PATH))));
        }
    }

    /** A client endpoint that never reads. */
    private static final class IgnoringEndpoint implements Endpoint<ClientFrame> {
        @Override
        public void received(ClientFrame frame) {
            throw new IllegalStateException("a client that reads nothing was told " + frame);
        }

        @Override
        public void closed() {
            // The server has timed out the client.
        }
    }
}
