package io.zookit.admin;

import io.zookit.http.Encryption;
import io.zookit.http.PluginPort;
import io.zookit.http.TlsSettings;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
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
            new Setting(
                    "ssl.needClientAuth",
                    "false",
                    "Requires a client certificate for HTTPS.",
                    List.of("admin.needClientAuth")),
            new Setting("ssl.wantClientAuth", "false", "Requests an optional client certificate for HTTPS."));

    private static final List<Setting> OWN = List.of(
            new Setting(
                    "host",
                    "127.0.0.1",
                    "The listen address; 0.0.0.0 means all addresses.",
                    List.of("admin.serverAddress")),
            new Setting(
                    "hostNames",
                    "",
                    "Host names, separated by commas, under which browsers may reach the port besides"
                            + " localhost and IP addresses, such as that of a reverse proxy.",
                    List.of("admin.hostNames")),
            new Setting("port", "8080", "The port; 0 selects a free port.", List.of("admin.serverPort")),
            new Setting(
                    "path",
                    "/commands",
                    "The URL path of the command list. Each command is one level below it.",
                    List.of("admin.commandURL")),
            new Setting(
                    "requestMillis",
                    "30000",
                    "The time that a client may take to send its request headers, in milliseconds.",
                    List.of("admin.idleTimeout")),
            new Setting("forceHttps", "false", "Accepts only HTTPS.", List.of("admin.forceHttps")),
            new Setting("portUnification", "false", "Accepts both HTTPS and HTTP.", List.of("admin.portUnification")),
            new Setting(
                    "snapshots",
                    "true",
                    "Enables the command snapshot, which exports all data.",
                    List.of("admin.snapshot.enabled")),
            new Setting(
                    "restoring",
                    "true",
                    "Enables the command restore, which replaces all data.",
                    List.of("admin.restore.enabled")),
            new Setting(
                    "useForwardedFor",
                    "false",
                    "Takes the client address of snapshot, restore, shed_connections and the history from the header X-Forwarded-For."
                            + " Enable it only behind a proxy that overwrites the header.",
                    List.of("IPAuthenticationProvider.usexforwardedfor")),
            new Setting(
                    "intervalMillis",
                    "300000",
                    "The minimum interval between two snapshots, and between two restores, in milliseconds.",
                    List.of("admin.rateLimiterIntervalInMS")));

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
    public ManagementPlugin create(PluginContext context) {
        Settings settings = context.settings();
        String path = settings.text("path").orElse("/");
        if (!path.startsWith("/")) {
            throw settings.invalid("path", "expected a path that begins with a slash");
        }
        PluginPort.Place place = new PluginPort.Place(
                settings.text("host").orElseThrow(),
                (int) settings.number("port", 0, PORT_MAX),
                settings.number("requestMillis", 1, Integer.MAX_VALUE));
        PluginPort port =
                new PluginPort(place, encryption(settings), TLS, context, LoggerFactory.getLogger(AdminServer.class));
        context.measure("insecure_admin_count", port::plainClients);
        return new AdminServer(port, commands(context), CrossSiteGuard.of(settings), path);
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
