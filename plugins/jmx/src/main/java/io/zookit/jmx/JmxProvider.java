package io.zookit.jmx;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Provides the {@code jmx} plugin. */
public final class JmxProvider implements MetricsExporterProvider {
    private static final int CONNECTIONS_MAX = 100_000;

    /** Creates the provider. Called by the service loader. */
    public JmxProvider() {}

    @Override
    public String id() {
        return "jmx";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                new Setting("enabled", "true", "Registers the MBeans."),
                new Setting(
                        "connections",
                        "1000",
                        "The maximum number of connections for which MBeans are registered. Above it, no"
                                + " connection has one."));
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public MetricsExporter create(PluginContext context) {
        return new JmxBeans(
                context.settings().flag("enabled"),
                (int) context.settings().number("connections", 0, CONNECTIONS_MAX),
                ManagementFactory::getPlatformMBeanServer,
                context.clock(),
                context.threads("jmx"));
    }
}
