package io.zookit.client;

import io.zookit.wire.JuteWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/** Serves one client at a time: opens its session, and responds to every request with the same bytes. */
final class LoopbackServer implements AutoCloseable {
    private final ServerSocket port;
    private final byte[] body;
    private final AtomicInteger answered = new AtomicInteger();

    LoopbackServer(ServerSocket port, byte[] body) {
        this.port = port;
        this.body = body;
        Thread thread = new Thread(this::serve, "loopback server");
        thread.setDaemon(true);
        thread.start();
    }

    String address() {
        return "127.0.0.1:" + port.getLocalPort();
    }

    /** Returns the number of responses that were written completely. */
    int answered() {
        return answered.get();
    }

    private void serve() {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                talk(new DataInputStream(client.getInputStream()), client.getOutputStream());
            } catch (IOException gone) {
                // The client has disconnected and will retry, or the port was closed.
            }
        }
    }

    private void talk(DataInputStream in, OutputStream out) throws IOException {
        in.readNBytes(in.readInt());
        JuteWriter greeting = new JuteWriter(64);
        int frame = greeting.beginFrame();
        greeting.writeInt(0);
        greeting.writeInt(30_000);
        greeting.writeLong(1);
        greeting.writeBuffer(new byte[16]);
        greeting.writeBoolean(false);
        greeting.endFrame(frame);
        out.write(greeting.toByteArray());
        while (true) {
            int length = in.readInt();
            int xid = in.readInt();
            in.readNBytes(length - Integer.BYTES);
            JuteWriter reply = new JuteWriter(64 + body.length);
            int begun = reply.beginFrame();
            reply.writeInt(xid);
            reply.writeLong(1);
            reply.writeInt(0);
            reply.writeRaw(body, 0, body.length);
            reply.endFrame(begun);
            out.write(reply.toByteArray());
            answered.incrementAndGet();
        }
    }

    @Override
    public void close() throws IOException {
        // Closing the port ends the thread.
        port.close();
    }
}
