package io.zookit.pipeline.stage.decode;

import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.RingBuffer;
import io.zookit.model.OpCode;
import io.zookit.monitoring.fourletter.FourLetterCommand;
import io.zookit.monitoring.fourletter.FourLetterCommands;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.operation.WriteOperation;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ConnectionInput.Phase;
import io.zookit.pipeline.connection.ProtocolSelector;
import io.zookit.pipeline.connection.RequestEvent;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.SessionPasswords;
import io.zookit.spi.ServerClock;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The DECODE stage. Splits the received bytes into frames, decodes each frame into a request, and publishes it to the
 * request ring, the queue that the state thread reads. Runs on the connection's transport thread and never blocks: if
 * the ring is full or the request has no memory, reading from the connection pauses until there is capacity.
 *
 * <p>As in ZooKeeper, the first four bytes of a connection can be a four-letter command instead of a frame length.
 * These commands have a separate queue.
 */
public final class DecodeStage {
    private static final Logger LOG = LoggerFactory.getLogger(DecodeStage.class);
    private static final int LENGTH_BYTES = 4;
    private static final int HEADER_BYTES = 8;

    /** The heap of a request in addition to its body. */
    private static final int REQUEST_BYTES = 200;

    /** An extended multiRead above {@code jute.maxbuffer} may take this fraction of the free memory. */
    private static final int LARGE_READ_SHARE = 16;

    /** The budget for each read of such a request. Decoded reads can then take about twice the budget, however short they are. */
    private static final int BYTES_PER_READ = 96;

    private final RingBuffer<RequestEvent> ring;
    private final Operations operations;
    private final FourLetterCommands commands;
    private final ProtocolSelector protocols;
    private final AuthenticateStage authenticate;
    private final ServerRole role;
    private final ServerClock clock;
    private final LimitListener limits;
    private final int frameBytesMax;
    private final MemoryAccount memory;
    private final PausedConnections paused;
    private final Queue<PendingCommand> pendingCommands = new ConcurrentLinkedQueue<>();

    public DecodeStage(
            RingBuffer<RequestEvent> ring,
            Operations operations,
            FourLetterCommands commands,
            ProtocolSelector protocols,
            LargeWriteGate largeWrites,
            AuthenticateStage authenticate,
            ServerRole role,
            ServerClock clock,
            int frameBytesMax,
            MemoryAccount memory,
            LimitListener limits) {
        this.ring = ring;
        this.operations = operations;
        this.commands = commands;
        this.protocols = protocols;
        this.authenticate = authenticate;
        this.role = role;
        this.clock = clock;
        this.limits = limits;
        this.frameBytesMax = frameBytesMax;
        this.memory = memory;
        this.paused = new PausedConnections(memory, largeWrites);
    }

    /**
     * Decodes the bytes that a connection has received.
     *
     * @return whether the transport should continue reading
     */
    public boolean received(ClientConnection connection, ByteBuffer bytes) {
        connection.input().readAt(clock.monotonicNanos());
        int before = bytes.position();
        boolean continuesReading = decodeFrames(connection, bytes);
        connection.input().countBytes(bytes.position() - before);
        return continuesReading;
    }

    /** Decodes the complete frames and leaves an incomplete one in the buffer. Returns whether to continue reading. */
    private boolean decodeFrames(ClientConnection connection, ByteBuffer bytes) {
        int start = bytes.position();
        while (bytes.remaining() >= LENGTH_BYTES) {
            if (!acceptsInput(connection)) {
                return false;
            }

            int length = bytes.getInt(bytes.position());
            if (connection.input().phase() == Phase.NEW && commands.isCommand(length)) {
                FourLetterCommand command = commands.command(length);
                if (bytes.remaining() < LENGTH_BYTES + command.parameterBytes()) {
                    return true;
                }
                return enqueueCommand(
                        connection,
                        command.with(bytes.slice(bytes.position() + LENGTH_BYTES, command.parameterBytes())));
            }
            boolean oversized = length < 0 || length > frameBytesMax;
            if (oversized
                    && connection.input().usesExtendedMultiRead()
                    && bytes.remaining() < LENGTH_BYTES + HEADER_BYTES) {
                // The limit depends on the opcode.
                return true;
            }
            if (oversized && !isExtendedMultiRead(connection, bytes, length)) {
                return refuseOversized(connection, length);
            }
            boolean needsReservation = oversized || length > PausedConnections.UNRESERVED_FRAME_BYTES;
            if (needsReservation && !reserve(connection, length, bytes)) {
                return false;
            }
            if (bytes.remaining() < LENGTH_BYTES + length) {
                // The frame is incomplete. If it is buffered on the heap, a large write must pass the gate as soon as
                // its opcode has arrived. Its rest would otherwise take the memory of the large write in progress.
                return !needsReservation
                        || bytes.isDirect()
                        || bytes.remaining() < LENGTH_BYTES + HEADER_BYTES
                        || passesGate(connection, bytes, length);
            }
            if (!hasMemory(connection, length) || (needsReservation && !passesGate(connection, bytes, length))) {
                return false;
            }
            int end = bytes.position() + LENGTH_BYTES + length;
            if (!decode(connection, bytes.slice(bytes.position() + LENGTH_BYTES, length))) {
                limits.exceeded(Limit.REQUESTS, () -> "requests are delayed until earlier ones complete");
                paused.awaitSlot(connection, bytes.position() > start);
                return false;
            }
            if (needsReservation) {
                paused.frames().release(connection);
                paused.largeWrites().decoded(connection);
            }
            bytes.position(end);
        }
        return acceptsInput(connection);
    }

    private static boolean acceptsInput(ClientConnection connection) {
        return connection.input().phase() != Phase.CONNECTING
                && connection.input().phase() != Phase.ENDED;
    }

    /** Returns the connections that are not being read. The state thread resumes them. */
    public PausedConnections paused() {
        return paused;
    }

    /** Returns the pending four-letter commands, at most one per connection. They bypass the request ring. */
    public Queue<PendingCommand> pendingCommands() {
        return pendingCommands;
    }

    /** Returns whether there is memory to decode a request. Otherwise pauses its connection. */
    private boolean hasMemory(ClientConnection connection, int length) {
        if (memory.admitsRequest(connection.memory(), length, 0)) {
            return true;
        }
        limits.exceeded(
                Limit.LARGE_REQUEST_BYTES,
                () -> connection.peer().remoteAddress() + ": reading is paused until earlier requests complete");
        paused.awaitMemory(connection, length);
        return false;
    }

    private static boolean isExtendedMultiRead(ClientConnection connection, ByteBuffer bytes, int length) {
        return length >= 0 && connection.input().usesExtendedMultiRead() && opcode(bytes) == OpCode.MULTI_READ.code();
    }

    /** Returns whether the rest of a frame may be read now. Otherwise pauses or closes its connection. */
    private boolean reserve(ClientConnection connection, int length, ByteBuffer bytes) {
        int receivedBytes = bytes.remaining() - LENGTH_BYTES;
        ArrivingFrames frames = paused.frames();
        if (!frames.contains(connection)) {
            long bytesMax = length > frameBytesMax ? largeReadBytesMax() : memory.frameBytesMax();
            if (!fitsHeap(connection, length, bytesMax)) {
                return false;
            }
            if (receivedBytes >= length) {
                return true;
            }
            // A connection must not hold a reservation while it waits for its own earlier requests.
            if (connection.memory().requestBytes() > 0 && !hasMemory(connection, length)) {
                return false;
            }
        }
        return frames.admit(connection, length, receivedBytes, bytes.isDirect());
    }

    /** Returns whether a frame is within a limit of the free heap. Otherwise closes its connection. */
    private boolean fitsHeap(ClientConnection connection, int length, long bytesMax) {
        if (length <= bytesMax) {
            return true;
        }
        limits.exceeded(
                Limit.FRAME_BYTES,
                () -> connection.peer().remoteAddress() + " closed: it announced a request of " + length
                        + " bytes, but the free heap allows " + bytesMax + ". Increase the heap");
        return refuse(connection, "a request of " + length + " bytes");
    }

    /** Returns whether a frame has passed the {@link LargeWriteGate}, or need not. Otherwise pauses or closes its connection. */
    private boolean passesGate(ClientConnection connection, ByteBuffer bytes, int length) {
        if (!memory.isLargeWrite(length)
                || connection.input().phase() == Phase.NEW
                || !(operations.find(opcode(bytes)) instanceof WriteOperation)) {
            return true;
        }
        OptionalLong bytesMax =
                paused.largeWrites().admit(connection, length, bytes.remaining() < LENGTH_BYTES + length);
        return bytesMax.isPresent() && fitsHeap(connection, length, bytesMax.getAsLong());
    }

    private boolean isLogin(int code) {
        return code == OpCode.AUTH.code() || (code == OpCode.SASL.code() && authenticate.takesSasl());
    }

    private static int opcode(ByteBuffer frame) {
        return frame.getInt(frame.position() + LENGTH_BYTES + Integer.BYTES);
    }

    private int largeReadBytesMax() {
        return (int) (Math.min(Integer.MAX_VALUE, memory.freeBytes()) / LARGE_READ_SHARE);
    }

    private @Nullable Operation<?> findOperation(ClientConnection connection, int code, int length) {
        if (length <= frameBytesMax) {
            return connection.input().usesExtendedMultiRead() ? operations.findExtended(code) : operations.find(code);
        }
        int readsMax = largeReadBytesMax() / BYTES_PER_READ;
        return operations.boundedMultiRead(
                readsMax,
                () -> limits.exceeded(
                        Limit.FRAME_BYTES,
                        () -> connection.peer().remoteAddress()
                                + ": a multiRead was refused, because the free heap allows only " + readsMax
                                + " reads in one request. Increase the heap"));
    }

    private boolean refuseOversized(ClientConnection connection, int length) {
        limits.exceeded(
                Limit.FRAME_BYTES,
                () -> connection.peer().remoteAddress() + " closed: it announced a frame of " + length
                        + " bytes, at most " + frameBytesMax + " are allowed");
        return refuse(connection, "a frame of " + length + " bytes; jute.maxbuffer=" + frameBytesMax);
    }

    /** Closes a connection because of its input. Always returns false, which tells the transport to stop reading. */
    private boolean refuse(ClientConnection connection, String reason) {
        LOG.debug("{} closed: {}", connection.peer().remoteAddress(), reason);
        connection.input().phase(Phase.ENDED);
        connection.closeDeliberately(reason);
        // The transport discards its input now, but may wait for the peer to close.
        paused.closed(connection);
        return false;
    }

    private boolean enqueueCommand(ClientConnection connection, FourLetterCommand command) {
        pendingCommands.add(new PendingCommand(connection, command));
        connection.input().phase(Phase.ENDED);
        return false;
    }

    /**
     * Decodes one frame.
     *
     * @return false if the request ring is full and the frame must be offered again; true if it was published or refused
     */
    private boolean decode(ClientConnection connection, ByteBuffer payload) {
        return connection.input().phase() == Phase.NEW
                ? decodeConnect(connection, payload)
                : decodeRequest(connection, payload);
    }

    private boolean decodeConnect(ClientConnection connection, ByteBuffer payload) {
        ProtocolSelector.Selection selection;
        try {
            JuteReader reader = new JuteReader(payload);
            selection = protocols.select(connection, ConnectRequest.read(reader), reader);
        } catch (WireFormatException malformed) {
            refuse(connection, malformed.getMessage() + " in a connect request");
            return true;
        }
        if (selection.refusal() != null) {
            refuse(connection, selection.refusal());
            return true;
        }
        // Reading pauses until the state thread has handled the connect request and resumes the connection.
        connection.input().phase(Phase.CONNECTING);
        if (ring.tryPublishEvent((event, _) -> event.connect(connection, withoutLongPassword(selection.request())))) {
            return true;
        }
        connection.input().phase(Phase.NEW);
        return false;
    }

    /** Drops a password that is too long to match, because a connect request is not charged while it waits. */
    private static ConnectRequest withoutLongPassword(ConnectRequest request) {
        return request.password().length <= SessionPasswords.LENGTH
                ? request
                : new ConnectRequest(
                        request.protocolVersion(),
                        request.lastZxidSeen(),
                        request.timeoutMillis(),
                        request.sessionId(),
                        new byte[0],
                        request.readOnly(),
                        request.hasReadOnly());
    }

    private boolean decodeRequest(ClientConnection connection, ByteBuffer payload) {
        if (payload.remaining() < HEADER_BYTES) {
            refuse(connection, "a request of " + payload.remaining() + " bytes");
            return true;
        }
        int xid = payload.getInt();
        int code = payload.getInt();
        if (isLogin(code)) {
            return decodeLogin(connection, xid, code, payload);
        }
        Operation<?> operation = findOperation(connection, code, payload.limit());
        // A request keeps its bytes if another server may have to execute it.
        Request request = operation == null
                ? Request.unknown(xid, connection.input().readNanos())
                : Request.decode(operation, xid, payload, connection.input().readNanos(), !role.isStandalone());
        if (!memory.fitsDecoded(request.frameBytes(), request.heapBytes() - request.frameBytes())) {
            limits.exceeded(
                    Limit.FRAME_BYTES,
                    () -> connection.peer().remoteAddress() + " closed: its request expands to " + request.heapBytes()
                            + " bytes, which the free heap cannot hold. Split the request, or increase the heap");
            refuse(connection, "a request that expands to " + request.heapBytes() + " bytes");
            return true;
        }
        if (!publish(connection, request)) {
            return false;
        }
        if (operation == null) {
            connection.input().phase(Phase.ENDED);
        }
        return true;
    }

    /** Publishes a request to {@link io.zookit.pipeline.RequestPipeline#onEvent}. Returns false if the ring is full. */
    private boolean publish(ClientConnection connection, Request request) {
        long sequence;
        try {
            sequence = ring.tryNext();
        } catch (InsufficientCapacityException full) {
            return false;
        }
        // A forwarded request is copied into a packet, together with the identities of its client.
        long forwardedBytes = request.undecoded() == null
                ? 0
                : request.frameBytes() + connection.memory().identityBytes();
        request.addHeapBytes(REQUEST_BYTES + forwardedBytes);
        memory.chargeRequest(connection.memory(), request.heapBytes());
        ring.get(sequence).request(connection, request);
        ring.publish(sequence);
        return true;
    }

    /** Passes credentials to the AUTHENTICATE stage and pauses reading until they have been verified. Returns false if the ring is full. */
    private boolean decodeLogin(ClientConnection connection, int xid, int code, ByteBuffer payload) {
        JuteReader body = new JuteReader(payload);
        AuthenticateStage.Packet packet;
        try {
            packet = code == OpCode.AUTH.code()
                    ? AuthenticateStage.Packet.read(xid, body)
                    : AuthenticateStage.Packet.readSasl(xid, body);
        } catch (WireFormatException malformed) {
            refuse(connection, malformed.getMessage() + " in an auth packet");
            return true;
        }
        if (connection.input().queuesLogins()) {
            return publishLogin(connection, packet, REQUEST_BYTES + (long) Character.BYTES * payload.limit());
        }
        connection.input().phase(Phase.CONNECTING);
        authenticate.begin(connection, packet, memory);
        return true;
    }

    /**
     * Passes credentials to the state thread without pausing the connection, and returns whether the ring had capacity. This follows a slow login,
     * where another pause would block the pings again. Apache's client sends credentials twice if it gets them before it has connected.
     */
    private boolean publishLogin(ClientConnection connection, AuthenticateStage.Packet packet, long heapBytes) {
        return ring.tryPublishEvent((event, _) -> {
            memory.chargeRequest(connection.memory(), heapBytes);
            event.login(connection, () -> {
                memory.releaseRequest(connection.memory(), heapBytes);
                if (connection.isAbandoned()) {
                    connection.releaseIdentitiesIfUnused(memory);
                } else {
                    authenticate.begin(connection, packet, memory);
                }
            });
        });
    }
}
