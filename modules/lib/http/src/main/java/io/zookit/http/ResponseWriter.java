package io.zookit.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Date;

/**
 * Writes one HTTP response. The body is sent in chunks, and at most one chunk is buffered at a time. Not thread-safe.
 */
final class ResponseWriter extends OutputStream {
    private static final int PART_BYTES = 1 << 15;

    private final Channel channel;
    private final Deadline deadline;
    private final ServerClock clock;
    private ByteBuf part = Unpooled.buffer();

    ResponseWriter(Channel channel, Deadline deadline, ServerClock clock) {
        this.channel = channel;
        this.deadline = deadline;
        this.clock = clock;
    }

    /**
     * Writes a response of any length. Blocks until the socket has accepted all parts but the last.
     *
     * @return the write of the last part
     */
    ChannelFuture stream(HttpAnswer answer, boolean headersOnly) throws IOException {
        // If this write fails, so do the following ones.
        var _ = channel.write(head(answer));
        if (!headersOnly) {
            answer.body().writeTo(this);
        }
        return channel.writeAndFlush(new DefaultLastHttpContent(part));
    }

    /** Writes a response with a short in-memory body. Never blocks. */
    ChannelFuture sendShort(HttpAnswer answer, boolean headersOnly) {
        try {
            if (!headersOnly) {
                answer.body().writeTo(new ByteBufOutputStream(part));
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        var _ = channel.write(head(answer));
        return channel.writeAndFlush(new DefaultLastHttpContent(part));
    }

    private HttpResponse head(HttpAnswer answer) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(answer.status()));
        head.headers().set("Date", DateFormatter.format(Date.from(Instant.ofEpochMilli(clock.wallMillis()))));
        answer.headers()
                .forEach((name, value) -> head.headers()
                        .set(name, value.replaceAll("\\p{Cntrl}", " ").strip()));
        head.headers()
                .set("Content-Length", answer.body().length())
                .set("Cache-Control", "no-store")
                .set("X-Content-Type-Options", "nosniff")
                .set("Connection", "close");
        return head;
    }

    @Override
    public void write(int value) throws IOException {
        sendIfFull();
        part.writeByte(value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int done = 0;
        while (done < length) {
            sendIfFull();
            int count = Math.min(length - done, PART_BYTES - part.readableBytes());
            part.writeBytes(bytes, offset + done, count);
            done += count;
        }
    }

    private void sendIfFull() throws IOException {
        if (part.readableBytes() < PART_BYTES) {
            return;
        }
        deadline.set(HttpExchange.TRANSFER_MILLIS);
        try {
            ChannelFuture written =
                    channel.writeAndFlush(new DefaultHttpContent(part)).await();
            part = Unpooled.buffer();
            if (!written.isSuccess()) {
                throw new IOException("the connection is closed", written.cause());
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the port is closing");
        } finally {
            deadline.clear();
        }
    }
}
