package io.zookit.consensus.zab;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;

/**
 * Stands between a TLS socket and its TCP socket, so that the streams that carry the TLS records can be replaced after the handshake.
 * It forwards the methods that a layered TLS socket calls.
 */
final class RedirectableSocket extends Socket {
    private final Socket tcp;
    private volatile InputStream input;
    private volatile OutputStream output;
    private volatile boolean redirected;

    RedirectableSocket(Socket tcp) throws IOException {
        this.tcp = tcp;
        this.input = tcp.getInputStream();
        this.output = tcp.getOutputStream();
    }

    Socket tcp() {
        return tcp;
    }

    /** Replaces the streams while no thread uses them. From then on, only the caller shuts down the TCP socket's output. */
    void redirect(InputStream newInput, OutputStream newOutput) {
        input = newInput;
        output = newOutput;
        redirected = true;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return input.read();
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return input.read(bytes, offset, length);
            }

            @Override
            public int available() throws IOException {
                return input.available();
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                output.write(one);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                output.write(bytes, offset, length);
            }
        };
    }

    @Override
    public void shutdownOutput() throws IOException {
        if (!redirected) {
            tcp.shutdownOutput();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try (tcp) {
            super.close();
        }
    }

    @Override
    public synchronized void setSoTimeout(int millis) throws SocketException {
        tcp.setSoTimeout(millis);
    }

    @Override
    public void shutdownInput() throws IOException {
        tcp.shutdownInput();
    }

    @Override
    public synchronized int getSoTimeout() throws SocketException {
        return tcp.getSoTimeout();
    }

    @Override
    public int getSoLinger() throws SocketException {
        return tcp.getSoLinger();
    }

    @Override
    public boolean isConnected() {
        return tcp.isConnected();
    }

    @Override
    public boolean isClosed() {
        return tcp.isClosed();
    }

    @Override
    public boolean isInputShutdown() {
        return tcp.isInputShutdown();
    }

    @Override
    public boolean isOutputShutdown() {
        return tcp.isOutputShutdown();
    }

    @Override
    public InetAddress getInetAddress() {
        return tcp.getInetAddress();
    }

    @Override
    public int getPort() {
        return tcp.getPort();
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
        return tcp.getRemoteSocketAddress();
    }

    @Override
    public InetAddress getLocalAddress() {
        return tcp.getLocalAddress();
    }

    @Override
    public int getLocalPort() {
        return tcp.getLocalPort();
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
        return tcp.getLocalSocketAddress();
    }
}
