package io.zookit.gateway;

import io.zookit.model.OpCode;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.spi.transport.Transport;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.Endpoint;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.Xid;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import picocli.CommandLine;

/** A gateway whose clients, members and time the test drives. */
final class GatewayFixture implements Transport {
    static final int TIMEOUT_MILLIS = 6_000;
    static final int PORT = 2181;

    final Gateway gateway;

    /** The connections to members, in the order in which they were opened. */
    final List<Peer> links = new ArrayList<>();

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private Runnable timer = () -> {};
    private long timerMillis = Long.MAX_VALUE;
    private long now;

    GatewayFixture(long heapBytes, String... options) {
        String[] arguments = Stream.concat(Stream.of("--servers=localhost:1"), Stream.of(options))
                .toArray(String[]::new);
        Ticker.Timer manual = (delayMillis, task) -> {
            timerMillis = now + delayMillis;
            timer = task;
        };
        gateway = new Gateway(
                GatewayOptions.of(new CommandLine(GatewayOptions.specification()).parseArgs(arguments)),
                this,
                Runnable::run,
                manual,
                () -> now,
                heapBytes);
        report(1);
    }

    /** Reports that the members with these ids serve. */
    void report(int... ids) {
        gateway.update(IntStream.of(ids).mapToObj(id -> serving(id, false)).toList());
        runTasks();
    }

    static MemberMonitor.Report serving(int id, boolean plain) {
        return new MemberMonitor.Report(
                "server " + id, new Endpoint("localhost", id), loopback(id), true, plain, false, "serving");
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** The two ends of a session. */
    record Session(Peer client, Peer member) {}

    Peer accept(int port) {
        Peer client = new Peer(port);
        client.receiver = gateway.opened(client);
        return client;
    }

    /** Returns a client that has sent its connect request. */
    Peer connect() {
        Peer client = accept(PORT);
        client.write(frame(new ConnectRequest(0, 0, TIMEOUT_MILLIS, 0, new byte[16], false, true)::writePayload));
        return client;
    }

    Session openSession() {
        Peer client = connect();
        Peer member = links.get(links.size() - 1);
        respond(member);
        return new Session(client, member);
    }

    /** Makes a member accept the session of a link. */
    void respond(Peer member) {
        member.frozen = false;
        JuteReader request = JuteReader.of(member.firstSent);
        request.readInt();
        if (RelayConnect.isPrefix(ConnectRequest.read(request))) {
            member.heartbeatMillis = RelayConnect.read(request).heartbeatMillis();
        }
        member.write(frame(writer -> {
            writer.writeInt(0);
            writer.writeInt(TIMEOUT_MILLIS);
            writer.writeLong(links.size());
            writer.writeBuffer(new byte[16]);
        }));
        member.write(heartbeat(0));
        member.xids.clear();
    }

    /** Advances the time while the members send heartbeats. */
    void pass(long millis) {
        for (long end = now + millis; now < end; ) {
            now += Ticker.INTERVAL_MILLIS;
            if (now % 250 == 0) {
                List.copyOf(links).stream()
                        .filter(link -> !link.frozen && now % link.heartbeatMillis == 0)
                        .forEach(link -> link.write(heartbeat(0)));
            }
            if (now >= timerMillis) {
                timerMillis = Long.MAX_VALUE;
                timer.run();
                runTasks();
            }
        }
    }

    static byte[] request(int xid, OpCode operation, int bodyBytes) {
        return ByteBuffer.allocate(12 + bodyBytes)
                .putInt(8 + bodyBytes)
                .putInt(xid)
                .putInt(operation.code())
                .array();
    }

    static byte[] refusal() {
        JuteWriter writer = new JuteWriter(64);
        new RelayNotice(RelayNotice.Kind.LEAVE, 0, RelayNotice.PERMANENT, new byte[0]).write(writer);
        return writer.toByteArray();
    }

    static byte[] ping() {
        return request(Xid.PING, OpCode.PING, 0);
    }

    static byte[] response(int xid, int bodyBytes) {
        return ByteBuffer.allocate(20 + bodyBytes)
                .putInt(16 + bodyBytes)
                .putInt(xid)
                .array();
    }

    static byte[] heartbeat(int flags) {
        JuteWriter writer = new JuteWriter(64);
        new RelayNotice(RelayNotice.Kind.HEARTBEAT, 0, flags | RelayNotice.MOVABLE, new byte[0]).write(writer);
        return writer.toByteArray();
    }

    private static byte[] frame(Consumer<JuteWriter> payload) {
        JuteWriter writer = new JuteWriter(64);
        int frame = writer.beginFrame();
        payload.accept(writer);
        writer.endFrame(frame);
        return writer.toByteArray();
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void connect(
            InetSocketAddress address,
            SSLEngine tls,
            Function<Connection, ByteReceiver> opened,
            Consumer<Throwable> failed) {
        Peer link = new Peer(address.getPort());
        link.frozen = tls != null;
        link.tls = tls;
        links.add(link);
        execute(() -> link.receiver = opened.apply(link));
    }

    @Override
    public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
        return address;
    }

    @Override
    public void close() {}

    /** The connection to a client or a member. */
    final class Peer implements Connection {
        /** The xids of the frames that the gateway has sent. */
        final List<Integer> xids = new ArrayList<>();

        ByteReceiver receiver;
        SSLEngine tls;
        InetSocketAddress remote = loopback(0);
        String lastSent = "";

        /** Whether a member sends no heartbeats, as during a TLS handshake. */
        boolean frozen;

        boolean reads = true;

        /** The interval that the gateway has requested from a member. */
        int heartbeatMillis = 250;

        long pendingBytes;
        boolean closed;

        final int port;

        private final Queue<byte[]> unread = new ArrayDeque<>();
        private ByteBuffer input = ByteBuffer.allocate(0);
        private boolean paused;
        private byte[] firstSent;

        private Peer(int port) {
            this.port = port;
        }

        /** Sends bytes to the gateway. */
        void write(byte[] bytes) {
            unread.add(bytes);
            deliver();
            runTasks();
        }

        /** Closes the connection from this side. */
        void disconnect() {
            closed = true;
            receiver.closed();
            runTasks();
        }

        private void deliver() {
            while (!paused && !closed && !unread.isEmpty()) {
                byte[] next = unread.remove();
                input = ByteBuffer.allocate(input.remaining() + next.length)
                        .put(input)
                        .put(next)
                        .flip();
                paused = !receiver.received(input);
            }
        }

        @Override
        public void resumeReading() {
            execute(() -> {
                paused = !closed && input.hasRemaining() && !receiver.received(input);
                deliver();
            });
        }

        @Override
        public PeerFacts peer() {
            return new PeerFacts(remote, loopback(port), List.of());
        }

        @Override
        public void send(ByteBuffer bytes) {
            lastSent = StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
            firstSent = firstSent == null ? lastSent.getBytes(StandardCharsets.ISO_8859_1) : firstSent;
            if (bytes.remaining() >= 2 * Integer.BYTES) {
                xids.add(bytes.getInt(bytes.position() + Integer.BYTES));
            }
            pendingBytes += reads ? 0 : bytes.remaining();
        }

        @Override
        public long pendingBytes() {
            return pendingBytes;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
