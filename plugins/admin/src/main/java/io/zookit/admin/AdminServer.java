package io.zookit.admin;

import io.zookit.http.PluginPort;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.WatchedServer;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The admin server: the HTTP port that serves admin commands. */
final class AdminServer implements ManagementPlugin {
    private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);
    private static final String REMEDY = "set admin.serverAddress and admin.serverPort, or admin.enableServer=false";

    private final PluginPort port;
    private final StateCommands commands;
    private final CrossSiteGuard guard;
    private final String path;
    private final boolean remoteProbes;
    private final HistoryPages history;
    private volatile boolean hasConsole;

    /**
     * Creates the admin server.
     *
     * @param commands the commands that export or replace all data
     * @param guard rejects requests that pages of other sites trigger
     * @param path the URL path of the command list
     * @param remoteProbes whether the port is open on all addresses, but serves only health checks beyond loopback
     */
    AdminServer(PluginPort port, StateCommands commands, CrossSiteGuard guard, String path, boolean remoteProbes) {
        this.remoteProbes = remoteProbes;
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
        hasConsole = pages.hasConsole();
        if (hasConsole) {
            port.announce("Web console", AdminPages.CONSOLE);
        }
        // Container tests wait for this message of Apache ZooKeeper.
        port.onOpen(address -> LOG.info(
                "Started AdminServer on address {}, port {} and command URL {}",
                address.getHostString(),
                address.getPort(),
                path));
        port.open(
                new PluginPort.Offer("admin commands", path, REMEDY),
                request -> remoteProbes && !request.client().isOnLoopback()
                        ? pages.answerProbe(request)
                        : pages.answer(request),
                pages::isBulk);
    }

    /**
     * Returns whether the port is bound to loopback. The first requests can arrive before the bound address is known.
     * The method then returns true, so that the stricter {@code Host} header check applies.
     */
    private boolean isLocal() {
        InetSocketAddress address = port.address();
        return remoteProbes || address == null || address.getAddress().isLoopbackAddress();
    }

    /** Returns the address on which the console is being served, if any. */
    Optional<InetSocketAddress> consoleAddress() {
        return Optional.ofNullable(hasConsole ? port.address() : null);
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
