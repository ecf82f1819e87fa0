package io.zookit.server;

import io.zookit.operator.ConfigReloader;
import io.zookit.server.local.SocketListener;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.ReloadReportCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;

/**
 * Accepts reload requests from the owner of the process, one at a time, on a {@linkplain ReloadSocketFile Unix domain
 * socket}. A request is one byte. The response is the report, after which the connection is closed.
 */
final class ReloadListener {
    static final byte APPLY = 'r';
    static final byte DRY_RUN = 'n';

    private static final int REPORT_BYTES = 1 << 10;

    /** systemd-tmpfiles deletes an old socket that is still in use, unless it has the sticky bit. */
    private static final int STICKY_OWNER_ONLY = 01600;

    private ReloadListener() {}

    /** Starts to listen, and replaces the socket that a killed server has left. */
    static SocketListener start(Path file, ConfigReloader reloader, ThreadFactory threads) throws IOException {
        SocketListener listener = SocketListener.start(file, client -> respond(client, reloader), threads);
        try {
            Files.setAttribute(file, "unix:mode", STICKY_OWNER_ONLY);
        } catch (IOException | UnsupportedOperationException refused) {
            // BSD systems reserve the sticky bit of a file for root, and have no systemd.
        }
        return listener;
    }

    private static void respond(SocketChannel client, ConfigReloader reloader) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(1);
        if (client.read(request) == 1 && (request.get(0) == APPLY || request.get(0) == DRY_RUN)) {
            JuteWriter response = new JuteWriter(REPORT_BYTES);
            ReloadReportCodec.write(response, reloader.reload(request.get(0) == DRY_RUN, 0));
            client.write(ByteBuffer.wrap(response.toByteArray()));
        }
    }
}
