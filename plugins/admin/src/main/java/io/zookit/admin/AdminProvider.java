package io.zookit.admin;

import io.zookit.http.Encryption;
import io.zookit.http.PluginPort;
import io.zookit.http.TlsSettings;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.StatusFact;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.management.ManagementProvider;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Provides the {@code admin} plugin. */
public final class AdminProvider implements ManagementProvider {
    private static final int PORT_MAX = 65_535;

    private static final TlsSettings TLS = new TlsSettings(
            "ssl.quorum.",
            Setting.standard("ssl.needClientAuth", "admin.needClientAuth"),
            new Setting("ssl.wantClientAuth", "false", "Requests an optional client certificate for HTTPS."));

    private static final List<Setting> OWN = List.of(
            Setting.standard("host", "admin.serverAddress"),
            Setting.standard("hostNames", "admin.hostNames"),
            Setting.standard("remoteProbes", "admin.remoteProbes").withDefault("false"),
            Setting.standard("port", "admin.serverPort"),
            Setting.standard("path", "admin.commandURL"),
            Setting.standard("requestMillis", "admin.idleTimeout"),
            Setting.standard("forceHttps", "admin.forceHttps"),
            Setting.standard("portUnification", "admin.portUnification"),
            Setting.standard("snapshots", "admin.snapshot.enabled"),
            Setting.standard("restoring", "admin.restore.enabled"),
            Setting.standard("useForwardedFor", "IPAuthenticationProvider.usexforwardedfor"),
            Setting.standard("intervalMillis", "admin.rateLimiterIntervalInMS"));

    /** Creates the provider. Called by the service loader. */
    public AdminProvider() {}

    @Override
    public String id() {
        return "admin";
    }

    @Override
    public List<Setting> settings() {
        return Stream.of(OWN, TLS.declared()).flatMap(List::stream).toList();
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public ManagementPlugin create(PluginContext context) {
        Settings settings = context.settings();
        String path = settings.text("path").orElse("/");
        if (!path.startsWith("/")) {
            throw settings.invalid("path", "expected a path that begins with a slash");
        }
        String host = settings.text("host").orElseThrow();
        boolean remoteProbes = settings.flag("remoteProbes")
                && List.of("127.0.0.1", "localhost").contains(host);
        PluginPort.Place place = new PluginPort.Place(
                remoteProbes ? "0.0.0.0" : host,
                (int) settings.number("port", 0, PORT_MAX),
                settings.number("requestMillis", 1, Integer.MAX_VALUE));
        Encryption encryption = encryption(settings);
        PluginPort port = new PluginPort(place, encryption, TLS, context, LoggerFactory.getLogger(AdminServer.class));
        context.measure("insecure_admin_count", port::plainClients);
        AdminServer server = new AdminServer(port, commands(context), CrossSiteGuard.of(settings), path, remoteProbes);
        context.statusFact(() -> server.consoleAddress()
                .map(bound -> new StatusFact.Console(bound.getPort(), encryption != Encryption.NONE)));
        return server;
    }

    private static StateCommands commands(PluginContext context) {
        Settings settings = context.settings();
        long intervalMillis = settings.number("intervalMillis", 0, Integer.MAX_VALUE);
        RateLimit snapshots = new RateLimit(context.clock(), intervalMillis);
        RateLimit restores = new RateLimit(context.clock(), intervalMillis);
        context.measure("snapshot_rate_limited_count", snapshots::refused);
        context.measure("restore_rate_limited_count", restores::refused);
        return new StateCommands(
                snapshots,
                restores,
                settings.flag("snapshots"),
                settings.flag("restoring"),
                settings.flag("useForwardedFor"));
    }

    private static Encryption encryption(Settings settings) {
        if (settings.flag("forceHttps")) {
            return Encryption.ALWAYS;
        }
        return settings.flag("portUnification") ? Encryption.CHOICE : Encryption.NONE;
    }
}
