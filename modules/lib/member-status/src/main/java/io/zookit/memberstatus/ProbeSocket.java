package io.zookit.memberstatus;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;

/**
 * A socket that leaves a broken connection for the next read to report. With TLS 1.3, a server rejects a certificate and closes the connection
 * while the client is still writing. The alert with the reason has arrived by then, but a TLS socket reads nothing after a failed write.
 */
final class ProbeSocket extends Socket {
    ProbeSocket() {
        super(Proxy.NO_PROXY);
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    out.write(bytes, offset, length);
                } catch (SocketException broken) {
                    // The next read returns what the server has sent, and then the end of the stream.
                }
            }
        };
    }
}
