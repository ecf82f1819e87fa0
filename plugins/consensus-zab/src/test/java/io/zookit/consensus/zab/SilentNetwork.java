package io.zookit.consensus.zab;

import io.zookit.spi.PeerSockets;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.CountDownLatch;

/**
 * A network that can be partitioned without notifying either end. Existing connections stay open but never deliver
 * again, and connection attempts during the partition time out.
 */
final class SilentNetwork implements PeerSockets {
    private final PeerSockets plain = PeerSockets.plain();
    private volatile CountDownLatch cut = new CountDownLatch(1);

    /** Partitions all servers. */
    void cut() {
        cut.countDown();
    }

    /** Ends the partition for new connections. */
    void mend() {
        cut = new CountDownLatch(1);
    }

    @Override
    public ServerSocket listen(InetSocketAddress address) throws IOException {
        return plain.listen(address);
    }

    @Override
    public Socket dial(InetSocketAddress address, int timeoutMillis) throws IOException {
        CountDownLatch wire = cut;
        if (wire.getCount() == 0) {
            dialSilence(timeoutMillis);
        }
        return new Wired(plain.dial(address, timeoutMillis), wire);
    }

    /** Reads from a port that never responds, to cause a real {@link java.net.SocketTimeoutException}. */
    private static void dialSilence(int timeoutMillis) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
            socket.setSoTimeout(timeoutMillis);
            throw new AssertionError(
                    "a silent port has said " + socket.getInputStream().read());
        }
    }

    /** A socket that discards all data after a partition. */
    private static final class Wired extends Socket {
        private final Socket socket;
        private final CountDownLatch wire;
        private final CountDownLatch ended = new CountDownLatch(1);

        Wired(Socket socket, CountDownLatch wire) {
            this.socket = socket;
            this.wire = wire;
        }

        /** A partition also hides that the peer has closed the connection. */
        private void awaitClose() throws IOException {
            try {
                ended.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }

        private boolean isCut() {
            return wire.getCount() == 0;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            InputStream in = socket.getInputStream();
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
                }

                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    int count = in.read(bytes, offset, length);
                    while (isCut()) {
                        if (count < 0) {
                            awaitClose();
                            throw new SocketException("Socket closed");
                        }
                        count = in.read(bytes, offset, length);
                    }
                    return count;
                }
            };
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            OutputStream out = socket.getOutputStream();
            return new OutputStream() {
                @Override
                public void write(int one) throws IOException {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    if (!isCut()) {
                        out.write(bytes, offset, length);
                    }
                }
            };
        }

        @Override
        public SocketAddress getRemoteSocketAddress() {
            return socket.getRemoteSocketAddress();
        }

        @Override
        public void setSoTimeout(int millis) throws SocketException {
            socket.setSoTimeout(millis);
        }

        @Override
        public void shutdownOutput() throws IOException {
            socket.shutdownOutput();
        }

        @Override
        public void close() throws IOException {
            ended.countDown();
            socket.close();
        }
    }
}
