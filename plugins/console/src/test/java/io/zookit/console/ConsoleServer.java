package io.zookit.console;

import io.zookit.localserver.LocalServer;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.management.ManagementProvider;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A server with a console, and with a plugin that replaces the HTTP port and collects the pages of other plugins. */
final class ConsoleServer extends LocalServer {
    /** The digest id of {@code ann} with the password {@code secret}. */
    static final String ANN = "ann:7RJfAeIvrl4zdj6sS2fXrQHDvHM=";

    private final Port port;

    private static final class Port implements ManagementProvider, ManagementPlugin {
        private List<PluginPages> pages = List.of();
        private Optional<WatchedServer> server = Optional.empty();

        @Override
        public String id() {
            return "port";
        }

        @Override
        public List<Setting> settings() {
            return List.of();
        }

        @Override
        public ManagementPlugin create(PluginContext context) {
            return this;
        }

        @Override
        public void start(WatchedServer watched) {
            pages = watched.pages();
            server = Optional.of(watched);
        }

        @Override
        public void close() {}
    }

    ConsoleServer(Path directory, boolean writes) {
        this(directory, writes, true);
    }

    ConsoleServer(Path directory, boolean writes, boolean keeperProtocol) {
        this(directory, writes, keeperProtocol, "");
    }

    ConsoleServer(Path directory, boolean writes, boolean keeperProtocol, String enforcedScheme) {
        this(
                directory,
                Map.of(
                        "enforce.auth.enabled",
                        Boolean.toString(!enforcedScheme.isEmpty()),
                        "enforce.auth.schemes",
                        enforcedScheme,
                        "enforceQuota",
                        "true",
                        "plugin.management",
                        "port,console",
                        "management.console.users",
                        ANN,
                        "management.console.writes",
                        Boolean.toString(writes),
                        "protocol.keeper.enabled",
                        Boolean.toString(keeperProtocol)),
                new Port());
    }

    private ConsoleServer(Path directory, Map<String, String> settings, Port port) {
        super(directory, settings, port);
        this.port = port;
    }

    List<Metric> metrics() {
        return port.server.orElseThrow().metrics();
    }

    /** Returns an anonymous client like that of a guest. */
    Znodes znodes() {
        InetSocketAddress address = new InetSocketAddress(Browser.HERE, 0);
        PeerFacts peer = new PeerFacts(address, address, List.of());
        return new Znodes(port.server.orElseThrow(), peer, null, bytes -> true, () -> {});
    }

    PluginPages pages() {
        return port.pages.get(0);
    }

    /** A browser on this machine. */
    Browser guest() {
        return new Browser(pages(), Browser.HERE);
    }

    /** A remote browser whose user has logged in. */
    Browser ann() {
        Browser browser = new Browser(pages(), Browser.ELSEWHERE);
        browser.post("/console/api/login", "ann:secret");
        return browser;
    }
}
