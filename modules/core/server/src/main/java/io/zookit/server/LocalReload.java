package io.zookit.server;

import io.zookit.model.ReloadReport;
import io.zookit.server.local.LocalSocket;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;

/** Reloads the configuration of a server process that the current user runs on this machine. */
public final class LocalReload {
    private LocalReload() {}

    /**
     * Makes a server read its configuration file again, and waits for the result.
     *
     * @throws ConnectException if the request was not sent
     */
    public static ReloadReport request(Path configFile, boolean dryRun, Duration timeout) throws IOException {
        LocalSocket socket;
        try {
            socket = LocalSocket.ofProcess(configFile);
            if (!socket.isServed()) {
                throw new IOException("the current user runs no server with this file");
            }
        } catch (IOException notSent) {
            throw new ConnectException(notSent.getMessage());
        }
        return socket.reload(dryRun, timeout);
    }
}
