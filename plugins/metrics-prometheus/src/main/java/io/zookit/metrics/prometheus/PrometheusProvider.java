package io.zookit.metrics.prometheus;

import io.zookit.http.Encryption;
import io.zookit.http.PluginPort;
import io.zookit.http.TlsSettings;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Provides the {@code prometheus} plugin. */
public final class PrometheusProvider implements MetricsExporterProvider {
    private static final int PORT_MAX = 65_535;
    private static final int STANDARD_PORT = 7000;
    /** The port number that disables a port. */
    private static final int NONE = -1;

    private static final long REQUEST_MILLIS = 10_000;

    private static final TlsSettings TLS = new TlsSettings(
            "metricsProvider.ssl.",
            Setting.standard("ssl.needClientAuth", "metricsProvider.ssl.need.client.auth"),
            Setting.standard("ssl.wantClientAuth", "metricsProvider.ssl.want.client.auth"));

    private static final List<Setting> OWN = List.of(
            Setting.standard("host", "metricsProvider.httpHost"),
            Setting.standard("port", "metricsProvider.httpPort"),
            Setting.standard("securePort", "metricsProvider.httpsPort"),
            Setting.standard("jvm", "metricsProvider.exportJvmInfo"),
            new Setting(
                    "names",
                    "3.9",
                    "The ZooKeeper version whose metric names are used: 3.9, 3.10 (counters end in _total),"
                            + " or both, for migrating dashboards."));

    /** Creates the provider. Called by the service loader. */
    public PrometheusProvider() {}

    @Override
    public String id() {
        return "prometheus";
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
    public MetricsExporter create(PluginContext context) {
        Settings settings = context.settings();
        String names = settings.text("names").orElseThrow();
        return new PrometheusExporter(
                ports(context),
                settings.flag("jvm"),
                Naming.of(names).orElseThrow(() -> settings.invalid("names", "expected 3.9, 3.10 or both")));
    }

    private static List<PluginPort> ports(PluginContext context) {
        Settings settings = context.settings();
        int secure = port(settings, "securePort", NONE);
        int plain = port(settings, "port", secure == NONE ? STANDARD_PORT : NONE);
        List<PluginPort> ports = new ArrayList<>();
        if (plain != NONE) {
            ports.add(port(context, plain, plain == secure && plain != 0 ? Encryption.CHOICE : Encryption.NONE));
        }
        if (secure != NONE && (secure != plain || secure == 0)) {
            ports.add(port(context, secure, Encryption.ALWAYS));
        }
        if (ports.isEmpty()) {
            throw settings.invalid("port", "expected a port here or in metricsProvider.httpsPort");
        }
        return ports;
    }

    private static int port(Settings settings, String name, int otherwise) {
        return settings.text(name).isPresent() ? (int) settings.number(name, NONE, PORT_MAX) : otherwise;
    }

    private static PluginPort port(PluginContext context, int port, Encryption encryption) {
        String host = context.settings().text("host").orElseThrow();
        return new PluginPort(
                new PluginPort.Place(host, port, REQUEST_MILLIS),
                encryption,
                TLS,
                context,
                LoggerFactory.getLogger(PrometheusExporter.class));
    }
}
