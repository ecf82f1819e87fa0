package io.zookit.transport.netty;

import io.netty.util.ReferenceCountUtil;
import io.zookit.tls.ServerTls;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of one TLS handshake, without I/O. Netty's handler would run only the engine's delegated tasks on another thread, and BoringSSL
 * delegates none of its cryptography.
 *
 * <p>Not thread-safe. The event loop passes it to a pool thread for each {@link #advance}.
 */
final class ServerHandshake {
    /** Holds any record. */
    private static final int BUFFER_BYTES = 20 << 10;

    /**
     * The result of some records.
     *
     * @param output the records for the client, which end with an alert if the engine has failed
     * @param established the engine, if the handshake is complete
     */
    record Step(
            ByteBuffer output,
            @Nullable SSLEngine established,
            @Nullable Exception failure) {}

    private final ServerTls tls;
    private final Supplier<SSLEngine> engines;
    private @Nullable SSLEngine engine;

    ServerHandshake(ServerTls tls, Supplier<SSLEngine> engines) {
        this.tls = tls;
        this.engines = engines;
    }

    /** Consumes complete records, except for those that follow the handshake. May block. */
    Step advance(ByteBuffer records) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            if (engine == null) {
                engine = engines.get();
                engine.beginHandshake();
            }
            boolean complete = false;
            while (!complete && records.hasRemaining()) {
                SSLEngineResult result = engine.unwrap(records, buffer.clear());
                if (result.getStatus() != Status.OK || result.bytesConsumed() == 0 || result.bytesProduced() > 0) {
                    respond(engine, buffer, output);
                    throw new SSLException("unexpected record in the handshake: " + result.getStatus());
                }
                if (respond(engine, buffer, output) != Status.OK) {
                    throw new SSLException("the handshake was aborted");
                }
                complete = engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
            }
            if (complete) {
                verify(engine, output);
            }
            return new Step(ByteBuffer.wrap(output.toByteArray()), complete ? engine : null, null);
        } catch (SSLException | RuntimeException failure) {
            addAlert(failure, buffer, output);
            return new Step(ByteBuffer.wrap(output.toByteArray()), null, failure);
        }
    }

    /**
     * Verifies the client of an established session, and discards the pending output if it is rejected. A rejected client does not get the last
     * records, which contain a new session ticket.
     */
    private void verify(SSLEngine established, ByteArrayOutputStream output) throws SSLException {
        try {
            tls.verify(established.getSession());
        } catch (SSLException rejected) {
            output.reset();
            throw rejected;
        }
    }

    /** Runs the engine until it needs input. It wraps at least once, because only that reports the outcome of a task. */
    private static Status respond(SSLEngine engine, ByteBuffer buffer, ByteArrayOutputStream output)
            throws SSLException {
        SSLEngineResult result;
        do {
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
            }
            result = engine.wrap(ByteBuffer.allocate(0), buffer.clear());
            output.write(buffer.array(), buffer.arrayOffset(), buffer.position());
        } while (result.bytesProduced() > 0);
        return result.getStatus();
    }

    private void addAlert(Exception failure, ByteBuffer buffer, ByteArrayOutputStream output) {
        try {
            if (engine != null) {
                respond(engine, buffer, output);
            }
        } catch (SSLException | RuntimeException again) {
            if (!again.equals(failure)) {
                failure.addSuppressed(again);
            }
        }
    }

    /** Frees a native engine that no handler has taken over. */
    void release() {
        ReferenceCountUtil.release(engine);
        engine = null;
    }
}
