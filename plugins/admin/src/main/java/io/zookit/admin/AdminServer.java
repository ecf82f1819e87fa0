package io.zookit.admin;

import io.zookit.http.PluginPort;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.WatchedServer;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The port that administrators and their scripts ask. */
final class AdminServer implements MetricsExporter {
    private static final String REMEDY = "set admin.serverAddress and admin.serverPort, or admin.enableServer=false";

    private final PluginPort port;
    private final StateCommands commands;
    private final CrossSiteGuard guard;
    private final String path;

    /**
     * @param commands those that give away or replace all data
     * @param guard rejects requests that pages of other sites trigger
     * @param path where the list of commands is
     */
    AdminServer(PluginPort port, StateCommands commands, CrossSiteGuard guard, String path) {
        this.port = port;
        this.commands = commands;
        this.guard = guard;
        this.path = path;
    }

    @Override
    public void start(WatchedServer server) {
        AdminPages pages = new AdminPages(server, commands, guard, path, this::isLocal);
        port.open(new PluginPort.Offer("admin commands", path, REMEDY), pages::answer, pages::isBulk);
    }

    /** Whether only this machine reaches the port. Asked by the first requests, the port may be about to say where it is. */
    private boolean isLocal() {
        InetSocketAddress address = port.address();
        return address == null || address.getAddress().isLoopbackAddress();
    }

    /** Where it listens; {@code null} while it does not. */
    @Nullable
    InetSocketAddress address() {
        return port.address();
    }

    @Override
    public void close() {
        port.close();
    }
}
