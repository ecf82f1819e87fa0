package io.zookit.transport.netty;

import io.zookit.spi.transport.TransportProvider;
import io.zookit.tck.ClientLink;
import io.zookit.tck.TransportContract;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the transport contract with clients that do not use TCP. */
@Tag("slow")
class UnixSocketTest extends TransportContract {
    @TempDir
    Path directory = Path.of("");

    @Override
    public TransportProvider provider() {
        return new UnixSocketProvider(place());
    }

    private UnixDomainSocketAddress place() {
        return UnixDomainSocketAddress.of(directory.resolve("clients"));
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of("nativeTransport", "off", "threads", "2", "closeTimeoutMillis", "500");
    }

    @Override
    protected ClientLink connect(InetSocketAddress address) throws IOException {
        return new UnixLink(SocketChannel.open(place()));
    }

    @Override
    protected boolean plainTcp() {
        return false;
    }

    private record UnixLink(SocketChannel channel) implements ClientLink {
        @Override
        public void send(byte[] bytes, int from, int length) throws IOException {
            ByteBuffer left = ByteBuffer.wrap(bytes, from, length);
            while (left.hasRemaining()) {
                channel.write(left);
            }
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            return channel.read(ByteBuffer.wrap(bytes, from, length));
        }

        @Override
        public void end() throws IOException {
            channel.shutdownOutput();
        }

        @Override
        public void reset() throws IOException {
            channel.close();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
