package io.zookit.simulator;

import io.zookit.replication.Incoming;
import io.zookit.replication.Outgoing;
import io.zookit.replication.TransferLink;
import io.zookit.replication.TransferOutput;
import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.wire.QuorumMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One end of a simulated link between quorum ports. It models the writer thread and the reader thread of a real link.
 * When the writer sends data from storage, reading that data takes simulated time and delays later packets. When the
 * reader receives a snapshot, it delivers the snapshot in parts and holds later packets until the snapshot is complete.
 */
final class SimulatedQuorumLink implements Endpoint<SimulatedQuorumLink.Item>, TransferLink {
    private static final int SNAPSHOT_PARTS = 6;
    private static final int SNAPSHOT_CUT_PERCENT = 4;
    private static final long READ_MICROS_MAX = 200_000;
    private static final int FEW_PIECES = 12;

    /** A packet, or a part of the snapshot that follows a SNAP packet. */
    record Item(@Nullable QuorumMessage message, byte[] part) {}

    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final RandomStream random;
    private final long name;
    private final long peer;
    private final SimulatedConnection<Item> connection;
    private final boolean dialer;
    private final ApacheSynchronization apache;

    // The writer.
    private final Deque<Runnable> unsent = new ArrayDeque<>();
    private @Nullable Outgoing source;
    private Consumer<QuorumMessage> observer = _ -> {};

    // The reader.
    private final Deque<Item> arrived = new ArrayDeque<>();
    private ByteBuffer parts = ByteBuffer.allocate(0);
    private boolean streams;
    private @Nullable Incoming streamConsumer;
    private boolean taking;
    private boolean ended;
    private long receivedParts;

    SimulatedQuorumLink(
            World world,
            SimulatedServer server,
            ServerProcess process,
            RandomStream random,
            long name,
            long peer,
            SimulatedConnection<Item> connection,
            boolean dialer) {
        this.world = world;
        this.server = server;
        this.process = process;
        this.random = random;
        this.name = name;
        this.peer = peer;
        this.connection = connection;
        this.dialer = dialer;
        apache = new ApacheSynchronization(world, server, peer);
    }

    long name() {
        return name;
    }

    @Override
    public Object peer() {
        return "server " + peer;
    }

    void observe(Consumer<QuorumMessage> sent) {
        observer = sent;
    }

    boolean isStranger() {
        return peer == Stranger.PEER;
    }

    boolean isDialer() {
        return dialer;
    }

    private boolean isUp() {
        return process.quorum().has(this);
    }

    // ---- the reader

    @Override
    public void received(Item item) {
        if (process.isDead()) {
            // The process died before it accepted the connection.
            connection.close(dialer);
        }
        process.enter(() -> {
            if (isUp()) {
                arrived.addLast(item);
                read();
            }
        });
    }

    private void read() {
        while (!arrived.isEmpty() && !streams && isUp()) {
            QuorumMessage message = arrived.removeFirst().message();
            if (message != null) {
                world.trace(server.id(), message.getClass().getSimpleName(), peer, Messages.zxidOf(message));
                world.checkers.dispatch(checker -> checker.receives(server, name, message));
                for (QuorumMessage delivered : apache.receives(message)) {
                    if (isUp()) {
                        streams = delivered instanceof QuorumMessage.Snap;
                        process.member().received(name, delivered, unsent.size());
                    }
                }
            }
        }
        takeParts();
    }

    @Override
    public void receive(Incoming wanted) {
        server.synchronisationBegins();
        world.trace(server.id(), "installs snapshot", name, 0);
        streamConsumer = wanted;
        ended = false;
        awaitParts(wanted, receivedParts);
        process.enter(this::takeParts);
    }

    /** Passes the received parts to the snapshot's consumer, on the thread that writes to the disk. */
    private void takeParts() {
        Incoming to = streamConsumer;
        Item first = arrived.peekFirst();
        if (to == null || taking || first == null || first.message() != null) {
            return;
        }
        while (first != null && first.message() == null) {
            arrived.removeFirst();
            receivedParts++;
            parts = ByteBuffer.allocate(parts.remaining() + first.part().length)
                    .put(parts)
                    .put(first.part())
                    .flip();
            first = arrived.peekFirst();
        }
        taking = true;
        ByteBuffer bytes = parts;
        process.disk().soon(() -> {
            if (streamConsumer == to) {
                try {
                    boolean whole = to.take(bytes);
                    process.report(() -> {
                        taking = whole;
                        takeParts();
                    });
                } catch (IOException refused) {
                    process.report(() -> breaks(refused));
                }
            }
        });
    }

    @Override
    public void proceed() {
        process.report(() -> {
            Incoming to = streamConsumer;
            if (to != null) {
                process.disk().soon(() -> end(to));
            }
        });
    }

    private void end(Incoming to) {
        if (streamConsumer != to) {
            return;
        }
        try {
            to.end();
            ended = true;
            process.report(() -> {
                streamConsumer = null;
                taking = false;
                streams = false;
                read();
            });
        } catch (IOException refused) {
            process.report(() -> breaks(refused));
        }
    }

    /** Breaks a snapshot stream that stalls for too long. No other timeout applies during the transfer. */
    private void awaitParts(Incoming wanted, long before) {
        world.agenda.in(1_000L * Ensemble.TICK_MILLIS * Ensemble.INIT_LIMIT_TICKS, () -> {
            if (streamConsumer == wanted && isUp()) {
                if (receivedParts == before && !taking) {
                    process.enter(() -> breaks(new IOException("the stream stands still")));
                } else {
                    awaitParts(wanted, receivedParts);
                }
            }
        });
    }

    // ---- the writer

    void send(QuorumMessage message) {
        if (!(message instanceof QuorumMessage.Proposal)) {
            world.checkers.dispatch(checker -> checker.sends(server, name, message));
        }
        apache.sends(message);
        write(() -> put(process.apache().outgoing(message, peer)));
    }

    @Override
    public void send(Outgoing wanted) {
        write(() -> {
            source = wanted;
            later(() -> writeOn(wanted));
        });
    }

    private void write(Runnable piece) {
        if (source == null) {
            piece.run();
        } else {
            unsent.addLast(piece);
        }
    }

    private void put(QuorumMessage message) {
        // A challenge does not depend on the history.
        if (!(message instanceof QuorumMessage.Challenge)) {
            process.repair().requireTrust("sends a quorum message");
        }
        observer.accept(message);
        if (message instanceof QuorumMessage.Proposal) {
            world.checkers.dispatch(checker -> checker.sends(server, name, message));
        }
        world.checkers.dispatch(checker -> checker.transmits(server, name, message));
        QuorumMessage sent = world.options.encoded() ? Messages.copy(message) : message;
        connection.send(dialer, new Item(sent, new byte[0]));
    }

    /** Sends the packets of a transfer immediately, and collects raw bytes to be sent in parts. */
    private final class Output extends ByteArrayOutputStream implements TransferOutput {
        @Override
        public Output raw() {
            return this;
        }

        @Override
        public void write(QuorumMessage message) {
            if (message instanceof QuorumMessage.Snap) {
                world.checkers.dispatch(checker -> checker.sends(server, name, message));
            }
            put(message);
        }
    }

    /** Continues a transfer. The storage may change between two reads. */
    private void writeOn(Outgoing from) {
        if (server.transfersHeld()) {
            later(() -> writeOn(from));
            return;
        }
        Output out = new Output();
        boolean more = true;
        try {
            for (int left = random.coin() ? Integer.MAX_VALUE : 1 + random.below(FEW_PIECES);
                    more && left > 0;
                    left--) {
                more = from.writeNext(out);
                left = out.raw().size() > 0 ? 1 : left;
            }
        } catch (IOException cannotGoOn) {
            breaks(cannotGoOn);
            return;
        }
        boolean goesOn = more;
        Runnable next = () -> {
            if (goesOn) {
                later(() -> writeOn(from));
            } else {
                writeUnsent();
            }
        };
        if (out.raw().size() > 0) {
            byte[] transfer = out.raw().toByteArray();
            checkBlocks(transfer);
            sendPart(transfer, 1, next);
        } else {
            next.run();
        }
    }

    /** Traces a block transfer, and checks that no Apache member receives one (invariant I31). */
    private void checkBlocks(byte[] transfer) {
        // ZooKeeper's transfer starts with a count, and a block transfer with a negative number.
        if (transfer[0] >= 0) {
            return;
        }
        if (world.deployment.isApache(peer)) {
            throw server.breaks("I31", "sends blocks to a peer that has negotiated no extension");
        }
        world.trace(
                server.id(), "sends blocks to " + (world.server(peer).storesBlocks() ? "blocks" : "records"), peer, 0);
    }

    private void writeUnsent() {
        closeSource();
        while (!unsent.isEmpty() && source == null) {
            unsent.removeFirst().run();
        }
    }

    /** Sends a snapshot in parts, so that the connection can break during the transfer. */
    private void sendPart(byte[] state, int part, Runnable next) {
        int start = (int) ((long) state.length * (part - 1) / SNAPSHOT_PARTS);
        int end = (int) ((long) state.length * part / SNAPSHOT_PARTS);
        connection.send(dialer, new Item(null, Arrays.copyOfRange(state, start, end)));
        // Sometimes break the connection deliberately while the learner has a partial history, because random faults
        // rarely hit this point.
        boolean breaks = !world.healed && world.options.faults().contains(Fault.CUT);
        if (breaks && random.percent(SNAPSHOT_CUT_PERCENT)) {
            connection.cut(random);
        }
        if (part == SNAPSHOT_PARTS) {
            next.run();
        } else {
            later(() -> sendPart(state, part + 1, next));
        }
    }

    /** Runs an action after a delay, if the link is still open. */
    private void later(Runnable sending) {
        world.agenda.in(
                random.duration(10, 5_000, READ_MICROS_MAX),
                () -> process.enter(() -> {
                    if (isUp()) {
                        sending.run();
                    }
                }));
    }

    // ---- closing

    @Override
    public void closed() {
        process.enter(this::isDown);
    }

    /** Closes the link after a failure of its reader or writer. */
    private void breaks(IOException reason) {
        if (isUp()) {
            world.trace.log("link " + name + " of server " + server.id() + " breaks: " + reason.getMessage());
            connection.close(dialer);
            isDown();
        }
    }

    private void isDown() {
        if (process.quorum().forget(this)) {
            world.trace(server.id(), "link down", name, peer);
            letGo();
            process.member().linkDown(name);
        }
    }

    void close() {
        connection.close(dialer);
        letGo();
    }

    private void letGo() {
        closeSource();
        Incoming to = streamConsumer;
        if (to != null && !ended) {
            world.trace(server.id(), "abandons snapshot", name, 0);
            streamConsumer = null;
            process.disk().soon(to::abandoned);
        }
    }

    private void closeSource() {
        if (source != null) {
            source.close();
            source = null;
        }
    }

    void die(boolean powerIsLost) {
        connection.die(dialer, powerIsLost, random);
    }
}
