package io.zookit.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request as a blocking stream: the event loop adds content, and the handler reads it. The socket is read only when the handler
 * needs more. {@code 100 Continue} is sent on the first read, so a client whose request is refused does not upload the body.
 */
final class RequestBody extends InputStream {
    private final Channel channel;
    private final Deadline deadline;

    // Guarded by this.
    private final Queue<ByteBuffer> parts = new ArrayDeque<>();
    private boolean continueExpected;
    private boolean ended;
    private @Nullable IOException failure;

    RequestBody(Channel channel, Deadline deadline, boolean continueExpected) {
        this.channel = channel;
        this.deadline = deadline;
        this.continueExpected = continueExpected;
    }

    /** Copies decoded content. Content after the end belongs to a pipelined request, and is ignored. */
    synchronized void add(HttpContent content) {
        if (ended) {
            return;
        }
        if (content.decoderResult().isFailure()) {
            failure = new IOException(
                    "the chunked encoding is invalid", content.decoderResult().cause());
        } else if (content.content().isReadable()) {
            parts.add(ByteBuffer.wrap(ByteBufUtil.getBytes(content.content())));
        }
        ended = failure != null || content instanceof LastHttpContent;
        notifyAll();
    }

    /** Signals that the client will send nothing more. */
    synchronized void endOfInput() {
        if (!ended) {
            ended = true;
            failure = new EOFException("the request body is truncated");
            notifyAll();
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (length == 0) {
            return 0;
        }
        if (continueExpected) {
            continueExpected = false;
            var _ = channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
        awaitContent();
        ByteBuffer part = parts.peek();
        if (part == null) {
            if (failure != null) {
                throw failure;
            }
            return -1;
        }
        int count = Math.min(length, part.remaining());
        part.get(bytes, offset, count);
        if (!part.hasRemaining()) {
            parts.remove();
        }
        return count;
    }

    private void awaitContent() throws IOException {
        try {
            while (parts.isEmpty() && !ended) {
                deadline.set(HttpExchange.TRANSFER_MILLIS);
                channel.eventLoop().execute(this::resumeIfEmpty);
                wait();
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the port is closing");
        } catch (RejectedExecutionException closed) {
            throw new IOException("the port is closed", closed);
        } finally {
            deadline.clear();
        }
    }

    private synchronized void resumeIfEmpty() {
        if (parts.isEmpty() && !ended) {
            channel.config().setAutoRead(true);
        }
    }
}
