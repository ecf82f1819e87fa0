package com.example.zookit.graphite;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import java.util.List;

/** Registers the id {@code graphite} for {@code plugin.metrics}, and the settings. */
public final class GraphiteProvider implements MetricsExporterProvider {
    private static final int PORT_MAX = 65_535;
    private static final long DAY_MILLIS = 86_400_000;

    private static final Setting ADDRESS =
            new Setting("address", null, "Where the lines are sent to, by TCP: HOST:PORT, such as 127.0.0.1:2003.");
    private static final Setting EVERY =
            new Setting("everyMillis", "60000", "Milliseconds from one report to the next, from 10 to a day.");
    private static final Setting PREFIX =
            new Setting("prefix", "zookeeper", "What each name begins with, before a dot.");

    @Override
    public String id() {
        return "graphite";
    }

    @Override
    public List<Setting> settings() {
        return List.of(ADDRESS, EVERY, PREFIX);
    }

    /** The server masks the value of any other setting in its output. */
    @Override
    public boolean isPublicSetting(String name) {
        return List.of("address", "everyMillis", "prefix").contains(name);
    }

    @Override
    public MetricsExporter create(PluginContext context) {
        Settings settings = context.settings();
        String address = settings.text(ADDRESS.name()).orElse("");
        int colon = address.lastIndexOf(':');
        int port = colon > 0 ? port(address.substring(colon + 1)) : 0;
        if (port == 0) {
            throw settings.invalid(ADDRESS.name(), "expected HOST:PORT");
        }
        String prefix = settings.text(PREFIX.name()).orElseThrow();
        if (!prefix.matches("[A-Za-z0-9_.-]+")) {
            throw settings.invalid(PREFIX.name(), "expected letters, digits, dots and dashes");
        }
        return new GraphiteExporter(
                new GraphiteExporter.Place(address.substring(0, colon), port),
                settings.number(EVERY.name(), 10, DAY_MILLIS),
                new GraphiteText(prefix),
                context);
    }

    /** Returns 0 for an invalid port. */
    private static int port(String text) {
        int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        return port <= PORT_MAX ? port : 0;
    }
}
