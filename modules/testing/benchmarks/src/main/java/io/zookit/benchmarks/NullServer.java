package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A server that performs the socket I/O, quorum messages and log syncs of a ZooKeeper server, and stores nothing. Its
 * cost is the lower bound for each benchmark. It supports only the requests of the load driver, standalone or as one of
 * three members.
 *
 * <p>One thread does everything, so there are no hand-offs: it reads all ready connections, sends the resulting
 * messages, syncs the log once, and sends the messages that waited for the sync. It handles no requests during a
 * sync, so it is only approximately a bound for elapsed time.
 *
 * <p>There is no election. Member 1 leads a new ensemble, and the member with the next id succeeds a failed leader. Only
 * the leader listens on its quorum port, which is how the others find it.
 *
 * <p>A response has its real size. Opening and closing a session are writes. One sync covers all writes that arrived
 * together, and later responses on their connections wait for the commit. TLS, the directory rows and the trials that
 * inspect stored data are not supported.
 */
final class NullServer implements NullConnection.FrameHandler {
    private static final int BACKLOG = 1024;
    private static final long RETRY_MILLIS = 2;

    private final InetSocketAddress clientAddress;
    private final List<InetSocketAddress> members;
    private final int self;
    private final ByteBuffer input = ByteBuffer.allocateDirect(NullConnection.INPUT_BYTES);
    private final List<NullConnection> flushQueue = new ArrayList<>();
    private final NullResponses responses = new NullResponses();
    private final NullLog log;
    private NullReplica replica;
    private int leader;

    /** Reads a {@code zoo.cfg} as {@link ServerResources} writes it, and opens the log. */
    NullServer(Path config) throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (String line : Files.readAllLines(config)) {
            int split = line.indexOf('=');
            settings.put(line.substring(0, split), line.substring(split + 1));
        }
        clientAddress = loopback(required(settings, "clientPort"));
        members = new ArrayList<>();
        for (int id = 1; settings.containsKey("server." + id); id++) {
            members.add(loopback(required(settings, "server." + id).split(":", -1)[1]));
        }
        Path data = Files.createDirectories(Path.of(required(settings, "dataDir")));
        self = members.isEmpty() ? 0 : Integer.parseInt(Files.readString(data.resolve("myid"))) - 1;
        Path logFile = data.resolve("null.log");
        leader = members.isEmpty() || !Files.exists(logFile) ? 0 : -1;
        log = new NullLog(logFile);
        replica = new NullReplica(log, responses, members.isEmpty());
    }

    /** Runs the server. The only argument is the configuration file. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        new NullServer(Path.of(arguments[0])).run();
    }

    /** Serves clients until the thread is interrupted. */
    void run() throws IOException, InterruptedException {
        try (log;
                ServerSocketChannel clients = listen(clientAddress)) {
            while (!Thread.currentThread().isInterrupted()) {
                serveTerm(clients);
                leader = members.isEmpty() ? 0 : (leader + 1) % members.size();
                replica = new NullReplica(log, responses, members.isEmpty());
            }
        }
    }

    /** Serves clients until the leader fails, and then closes their connections. */
    private void serveTerm(ServerSocketChannel clients) throws IOException, InterruptedException {
        try (Selector selector = Selector.open();
                ServerSocketChannel quorum = leader == self && !members.isEmpty() ? listen(members.get(self)) : null) {
            try {
                clients.register(selector, SelectionKey.OP_ACCEPT);
                if (quorum != null) {
                    quorum.register(selector, SelectionKey.OP_ACCEPT);
                } else if (leader != self) {
                    replica.follow(new NullConnection(connectToLeader(), selector, replica, flushQueue));
                }
                while (!replica.hasLostLeader() && !Thread.currentThread().isInterrupted()) {
                    selector.select();
                    for (SelectionKey key : selector.selectedKeys()) {
                        handle(key, clients);
                    }
                    selector.selectedKeys().clear();
                    flush();
                    replica.sync();
                    flush();
                }
            } finally {
                for (SelectionKey key : selector.keys()) {
                    if (key.attachment() instanceof NullConnection connection) {
                        connection.close();
                    }
                }
            }
        }
    }

    private void handle(SelectionKey key, ServerSocketChannel clients) throws IOException {
        if (key.attachment() instanceof NullConnection connection) {
            if (key.isWritable()) {
                connection.scheduleFlush();
            }
            if (key.isReadable()) {
                connection.read(input);
            }
            return;
        }
        ServerSocketChannel listener = (ServerSocketChannel) key.channel();
        for (SocketChannel channel = listener.accept(); channel != null; channel = listener.accept()) {
            if (listener.equals(clients)) {
                new NullConnection(channel, key.selector(), this, flushQueue).read(input);
            } else {
                replica.addFollower(new NullConnection(channel, key.selector(), replica, flushQueue));
            }
        }
    }

    private void flush() {
        for (NullConnection connection : flushQueue) {
            connection.flush();
        }
        flushQueue.clear();
    }

    @Override
    public void onFrame(NullConnection client, ByteBuffer frame, int start, int length) throws IOException {
        if (client.isFirstFrame() && !replica.hasQuorum()) {
            client.close();
            return;
        }
        int type = client.isFirstFrame() ? NullResponses.CREATE_SESSION : NullResponses.type(frame, start);
        if (NullResponses.isWrite(type)) {
            replica.submit(client, type, frame, start, length);
        }
        responses.respond(client, type, frame, start, length);
    }

    @Override
    public void onStatusCommand(NullConnection client) {
        byte[] status =
                "Mode: %s\nSyncs: %d\n".formatted(replica.mode(), log.syncs()).getBytes(StandardCharsets.UTF_8);
        client.output(status.length).put(status);
        client.closeAfterFlush();
    }

    private SocketChannel connectToLeader() throws IOException, InterruptedException {
        while (true) {
            for (int member = 0; member < members.size(); member++) {
                try {
                    if (member != self) {
                        SocketChannel channel = SocketChannel.open(members.get(member));
                        leader = member;
                        return channel;
                    }
                } catch (SocketException notLeading) {
                    // Only the leader listens; try the next member.
                }
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private static ServerSocketChannel listen(InetSocketAddress address) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open().bind(address, BACKLOG);
        listener.configureBlocking(false);
        return listener;
    }

    private static InetSocketAddress loopback(String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }

    private static String required(Map<String, String> settings, String key) throws IOException {
        String value = settings.get(key);
        if (value == null) {
            throw new IOException("The configuration has no " + key);
        }
        return value;
    }
}
