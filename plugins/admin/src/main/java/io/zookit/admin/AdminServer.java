package io.zookit.admin;

import io.zookit.http.PluginPort;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.WatchedServer;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The admin server: the HTTP port that serves admin commands. */
final class AdminServer implements ManagementPlugin {
    private static final String REMEDY = "set admin.serverAddress and admin.serverPort, or admin.enableServer=false";

    private final PluginPort port;
    private final StateCommands commands;
    private final CrossSiteGuard guard;
    private final String path;
    private final HistoryPages history;

    /**
     * Creates the admin server.
     *
     * @param commands the commands that export or replace all data
     * @param guard rejects requests that pages of other sites trigger
     * @param path the URL path of the command list
     */
    AdminServer(PluginPort port, StateCommands commands, CrossSiteGuard guard, String path) {
        this.port = port;
        this.commands = commands;
        this.guard = guard;
        this.path = path;
        this.history = new HistoryPages(commands.allowsSnapshots(), commands.isBehindProxy());
    }

    @Override
    public Optional<PluginPages> pages() {
        return Optional.of(history);
    }

    @Override
    public void start(WatchedServer server) {
        history.serve(server);
        AdminPages pages = new AdminPages(server, commands, guard, path, this::isLocal);
        if (pages.hasConsole()) {
            port.announce("Web console", AdminPages.CONSOLE);
        }
        port.open(new PluginPort.Offer("admin commands", path, REMEDY), pages::answer, pages::isBulk);
    }

    /**
     * Returns whether the port is bound to loopback. The first requests can arrive before the bound address is known.
     * The method then returns true, so that the stricter {@code Host} header check applies.
     */
    private boolean isLocal() {
        InetSocketAddress address = port.address();
        return address == null || address.getAddress().isLoopbackAddress();
    }

    /** Returns the bound address, or {@code null} if the port is not listening. */
    @Nullable
    InetSocketAddress address() {
        return port.address();
    }

    @Override
    public void close() {
        history.serve(null);
        port.close();
    }
}
