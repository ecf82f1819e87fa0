package io.zookit.pipeline.stage.reply;

import io.zookit.model.ErrorCode;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.connection.ConnectionOutput;
import io.zookit.pipeline.connection.ConnectionProtocol;
import io.zookit.pipeline.connection.EventFrame;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.ConnectResponse;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.ReplyHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The REPLY stage. Buffers the responses and watch events of each connection in one stream, and passes the buffer to
 * the transport once, at the end of the cycle. It flushes earlier when many connections have output, to bound memory.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ReplyStage implements ConnectionOutput {
    private static final int WRITER_BYTES = 4 << 10;
    /** The largest buffer that is kept for reuse. */
    private static final int WRITER_BYTES_KEPT = 256 << 10;
    /** The number of connections with buffered output that triggers an early flush. */
    static final int TOUCHED_MAX = 1024;
    /** The total capacity of the pooled buffers: one buffer of the initial size per connection between two flushes. */
    static final long KEPT_BYTES_MAX = (long) TOUCHED_MAX * WRITER_BYTES;

    /** The bytes of events that one cycle copies for individual connections. Further events are shared. */
    private static final int COPIED_EVENT_BYTES_MAX = 1 << 20;

    private final Statistics statistics;
    private final OutboundBufferTracker unread;
    private final MemoryAccount memory;
    private final LimitListener limits;
    /** The error code for a failed SASL login. */
    private final ErrorCode failedLogin;

    private final List<ClientConnection> connectionsWithOutput = new ArrayList<>();
    private final ArrayDeque<JuteWriter> writerPool = new ArrayDeque<>();
    private long keptBytes;
    private long copiedEventBytes;
    private final EventFrame eventFrame = new EventFrame();
    /**
     * Watch events triggered while a response is being written. They are inserted into the output ahead of that
     * response.
     */
    private JuteWriter eventsBeforeResponse = new JuteWriter(WRITER_BYTES, OutboundBufferTracker.LARGE_BYTES);

    // The response that has begun.
    private @Nullable ClientConnection replying;
    private int replyFrame;
    private int replyXid;
    private long responseZxid;

    /**
     * Creates the stage.
     *
     * @param needsSasl whether clients must log in with SASL, in which case client libraries expect a dedicated
     *     error code for a failed login
     */
    public ReplyStage(Statistics statistics, MemoryAccount memory, LimitListener limits, boolean needsSasl) {
        this.statistics = statistics;
        this.memory = memory;
        this.limits = limits;
        this.unread = new OutboundBufferTracker(memory, limits);
        this.failedLogin = needsSasl ? ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH : ErrorCode.AUTH_FAILED;
    }

    /** Returns the tracker of output that clients have not read. */
    public OutboundBufferTracker unread() {
        return unread;
    }

    /**
     * Begins a response. The caller writes its body, and then calls {@link #end}.
     *
     * @param zxid the zxid for the response header
     */
    public JuteWriter begin(ClientConnection connection, int xid, long zxid) {
        JuteWriter writer = output(connection);
        replying = connection;
        replyFrame = writer.beginFrame();
        replyXid = xid;
        responseZxid = connection.reportableZxid(xid, zxid);
        ReplyHeader.write(writer, xid, responseZxid, ErrorCode.OK);
        return writer;
    }

    /** Completes a response. Its body is discarded unless the result is OK. */
    public void end(ClientConnection connection, ErrorCode result) {
        JuteWriter writer = Objects.requireNonNull(connection.output(), "no response has begun");
        replying = null;
        // setWatches may have started to hold events during its response, which has no body.
        boolean hasBody = writer.size() > replyFrame + Integer.BYTES + ReplyHeader.BYTES;
        long zxid = hasBody ? responseZxid : connection.reportableZxid(replyXid, responseZxid);
        connection.reported(zxid);
        if (result != ErrorCode.OK || zxid != responseZxid) {
            writer.truncate(replyFrame);
            writer.beginFrame();
            ReplyHeader.write(writer, replyXid, zxid, result);
        }
        statistics.countResponse(writer.endFrame(replyFrame));
        if (eventsBeforeResponse.size() > 0) {
            writer.insert(replyFrame, eventsBeforeResponse);
            eventsBeforeResponse.clear();
            if (eventsBeforeResponse.capacity() > WRITER_BYTES_KEPT) {
                eventsBeforeResponse = new JuteWriter(WRITER_BYTES, OutboundBufferTracker.LARGE_BYTES);
            }
        }
        afterFrameWritten(connection, writer);
    }

    /** Writes a response without a body. */
    public void reply(ClientConnection connection, int xid, long zxid, ErrorCode error) {
        if (!connection.isClosed()) {
            begin(connection, xid, zxid);
            end(connection, error);
        }
    }

    /**
     * Writes an authentication failure and closes the connection. The response to a SASL request includes an empty
     * token field, because client libraries expect one even on failure and would otherwise treat the connection as
     * broken.
     *
     * @param saslRequest true if the credentials came in a SASL request, false if in an auth packet
     */
    public void deny(ClientConnection connection, int xid, boolean saslRequest) {
        if (!connection.isClosed()) {
            JuteWriter writer = output(connection);
            int frame = writer.beginFrame();
            ReplyHeader.write(writer, xid, 0, saslRequest ? failedLogin : ErrorCode.AUTH_FAILED);
            if (saslRequest) {
                writer.writeBuffer(null);
            }
            statistics.countResponse(writer.endFrame(frame));
            afterFrameWritten(connection, writer);
        }
        close(connection);
    }

    /** Writes the response to a connect request. */
    public void connected(ClientConnection connection, ConnectResponse response) {
        if (!connection.isClosed()) {
            JuteWriter writer = output(connection);
            ClientConnection.Handshake handshake = Objects.requireNonNull(connection.handshake(), "handshake");
            response.write(writer, handshake.protocolVersion(), handshake.hasReadOnly());
            statistics.countConnected();
            afterFrameWritten(connection, writer);
        }
    }

    /** Returns the buffer for a frame of the {@link ConnectionProtocol}. The frame precedes a response that has begun. */
    public JuteWriter protocolOutput(ClientConnection connection) {
        return connection == replying ? eventsBeforeResponse : output(connection);
    }

    /** Disconnects a connection whose session has moved to another one, or has been revoked. */
    public void fence(ClientConnection connection, Closure closure) {
        disconnect(connection, closure, "the session has a newer connection");
    }

    private void endProtocol(ClientConnection connection, Closure closure, String reason) {
        byte[] lastFrame = connection.protocol().end(closure, reason);
        if (lastFrame != null) {
            protocolOutput(connection).writeRaw(lastFrame, 0, lastFrame.length);
        }
    }

    /** Writes a watch event, or adds it to the connection's backlog if there are many events or its client is behind. */
    @Override
    public void event(ClientConnection connection, WatchEventType type, String path, long zxid) {
        int length = eventFrame.select(type, path, zxid);
        statistics.countEvent(length);
        if (connection == replying) {
            eventFrame.copyTo(eventsBeforeResponse);
            connection.statistics().countSent();
        } else if (!connection.hasUnreadOutput() && copiedEventBytes + length <= COPIED_EVENT_BYTES_MAX) {
            copiedEventBytes += length;
            JuteWriter writer = output(connection);
            eventFrame.copyTo(writer);
            afterFrameWritten(connection, writer);
        } else {
            flushConnection(connection);
            unread.defer(connection, eventFrame);
            connection.statistics().countSent();
        }
    }

    @Override
    public boolean recharge(ClientConnection connection) {
        return memory.chargeIdentities(connection.memory(), connection.authenticatedBytes());
    }

    /** Charges the current and the pending identities of a connection. Closes it and returns false if they do not fit. */
    public boolean chargeIdentities(ClientConnection connection, long pendingBytes) {
        if (memory.chargeIdentities(connection.memory(), connection.authenticatedBytes() + pendingBytes)) {
            return true;
        }
        // A denial would make the client end its session, although another server may have the memory.
        limits.exceeded(
                Limit.CLIENT_MEMORY,
                () -> connection.peer().remoteAddress() + " closed: its identities do not fit into memory");
        unread.abort(connection);
        return false;
    }

    /** Disconnects a client whose events cannot be held any longer, so that it notices the gap. */
    @Override
    public void abortForHeldEvents(ClientConnection connection) {
        limits.exceeded(
                Limit.CLIENT_MEMORY,
                () -> connection.peer().remoteAddress()
                        + " closed: too many watch events wait for it to renew its credentials");
        unread.abort(connection);
    }

    /** Closes a connection after its buffered output has been sent. */
    public void close(ClientConnection connection) {
        if (connection.session() != null) {
            endProtocol(connection, Closure.FINAL, "the server has closed the connection");
        }
        flushConnection(connection);
        unread.close(connection);
    }

    /** Closes a connection like {@link #close}, and discards the requests that have not started. */
    public void disconnect(ClientConnection connection) {
        connection.abandon();
        close(connection);
    }

    /** Like {@link #disconnect(ClientConnection)}, with a reason for a peer whose protocol can report one. */
    public void disconnect(ClientConnection connection, Closure closure, String reason) {
        endProtocol(connection, closure, reason);
        disconnect(connection);
    }

    /** Passes all buffered output to the transport. Called at the end of each cycle. */
    public void flush() {
        flushConnections();
        unread.sendBacklogs();
        copiedEventBytes = 0;
    }

    private void flushConnections() {
        for (int i = 0; i < connectionsWithOutput.size(); i++) {
            flushConnection(connectionsWithOutput.get(i));
        }
        connectionsWithOutput.clear();
    }

    private JuteWriter output(ClientConnection connection) {
        JuteWriter writer = connection.output();
        if (writer == null) {
            if (connectionsWithOutput.size() >= TOUCHED_MAX && replying == null) {
                flushConnections();
            }
            writer = takeWriter();
            connection.output(writer);
            connectionsWithOutput.add(connection);
        }
        return writer;
    }

    private JuteWriter takeWriter() {
        if (writerPool.isEmpty()) {
            return new JuteWriter(WRITER_BYTES, OutboundBufferTracker.LARGE_BYTES);
        }
        JuteWriter writer = writerPool.pop();
        keptBytes -= writer.capacity();
        return writer;
    }

    /** Returns the total capacity of the pooled buffers. */
    long keptBytes() {
        return keptBytes;
    }

    private void afterFrameWritten(ClientConnection connection, JuteWriter writer) {
        connection.statistics().countSent();
        // Send a large buffer immediately, so that it is counted as unread before the next request is processed.
        if (writer.size() > OutboundBufferTracker.LARGE_BYTES) {
            send(connection, writer);
            writer.clear();
        }
    }

    private void flushConnection(ClientConnection connection) {
        JuteWriter writer = connection.output();
        if (writer == null) {
            return;
        }
        send(connection, writer);
        connection.output(null);
        writer.clear();
        if (writer.capacity() <= WRITER_BYTES_KEPT && keptBytes + writer.capacity() <= KEPT_BYTES_MAX) {
            writerPool.push(writer);
            keptBytes += writer.capacity();
        }
    }

    private void send(ClientConnection connection, JuteWriter writer) {
        if (writer.size() > 0) {
            unread.send(connection, writer);
        }
    }
}
