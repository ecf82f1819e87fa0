package io.zookit.spi.metrics;

import io.zookit.spi.PluginKind;
import io.zookit.spi.PluginProvider;

/** Provides a {@link MetricsExporter}. */
public interface MetricsExporterProvider extends PluginProvider<MetricsExporter> {
    @Override
    default PluginKind kind() {
        return PluginKind.METRICS;
    }
}
