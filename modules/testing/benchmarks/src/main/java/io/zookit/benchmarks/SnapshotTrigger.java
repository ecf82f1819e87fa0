package io.zookit.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * Makes the server of a site write snapshots. Zookit gets the request file of {@code zkTool.sh purge --reclaim}. Builds that
 * ignore this file get the admin command, after which they stay busy reading the snapshot to compute its exported size.
 */
record SnapshotTrigger(ServerResources resources, int adminPort) {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final long POLL_MILLIS = 10;
    private static final long ACCEPT_MILLIS = 1_500;
    private static final int NO_PORT = 0;

    /** The elapsed time of a snapshot, and the CPU time that the server used in it. */
    record Cost(double seconds, double cpuSeconds) {}

    /** Configures a site whose server has not started yet. */
    static SnapshotTrigger prepare(ServerCommand command, ServerResources resources) throws IOException {
        int port = ServerResources.freePort();
        resources.set(Map.of(
                "admin.enableServer",
                Boolean.toString(!command.name().equals(ServerCommand.APACHE)),
                "admin.serverAddress",
                "127.0.0.1",
                "admin.serverPort",
                Integer.toString(port),
                "admin.rateLimiterIntervalInMS",
                "1"));
        return new SnapshotTrigger(resources, port);
    }

    /** Returns a trigger for a server whose admin port is disabled. */
    static SnapshotTrigger withoutAdminPort(ServerResources resources) {
        return new SnapshotTrigger(resources, NO_PORT);
    }

    /** Starts a snapshot and waits until its file is complete. */
    Cost take(ServerProcess server) throws IOException, InterruptedException {
        Set<Long> before = resources.snapshots();
        BackgroundThread<byte[]> command = null;
        if (server.name().equals(ServerCommand.APACHE)) {
            exceedSnapCount(before);
        } else if (!requestByFile()) {
            command = BackgroundThread.start(this::requestByCommand);
        }
        long began = System.nanoTime();
        long cpuBefore = ProcessCpu.nanos(server.id());
        while (before.containsAll(resources.snapshots())) {
            if (command != null && command.isDone()) {
                command.result();
            }
            if (!server.isAlive()
                    || Files.exists(resources.data().resolve("snapshot-request.failed"))
                    || System.nanoTime() - began > TIMEOUT.toNanos()) {
                throw new IOException(server.name() + " did not complete the snapshot. " + server.state());
            }
            Thread.sleep(POLL_MILLIS);
        }
        return new Cost((System.nanoTime() - began) / 1e9, (ProcessCpu.nanos(server.id()) - cpuBefore) / 1e9);
    }

    /** Returns false if the admin command is needed, because the server did not accept the request by renaming the file. */
    private boolean requestByFile() throws IOException, InterruptedException {
        Path request = Files.createFile(resources.data().resolve("snapshot-request"));
        if (adminPort == NO_PORT) {
            return true;
        }
        for (long waited = 0; waited < ACCEPT_MILLIS && Files.exists(request); waited += POLL_MILLIS) {
            Thread.sleep(POLL_MILLIS);
        }
        return !Files.deleteIfExists(request);
    }

    private byte[] requestByCommand() throws IOException {
        URLConnection request = URI.create("http://127.0.0.1:" + adminPort + "/commands/snapshot?streaming=false")
                .toURL()
                .openConnection(Proxy.NO_PROXY);
        request.setRequestProperty("Authorization", "ip");
        try (InputStream response = request.getInputStream()) {
            return response.readAllBytes();
        }
    }

    /** Sends creates that fail, which are logged but do not change the tree, until a snapshot starts. */
    private void exceedSnapCount(Set<Long> before) throws IOException {
        try (ClientSocket socket = ClientSocket.open(resources.address())) {
            while (before.containsAll(SnapshotFiles.all(resources.data()).keySet())) {
                socket.createAll(Collections.nCopies(500, "/zookeeper"));
            }
            socket.endSession(socket.lastXid());
        }
    }
}
