package io.zookit.kernel.diagnostics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metric sources that plugins register while they are being created. Thread-safe. */
public final class PluginMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(PluginMetrics.class);

    private final List<Measured> all = new CopyOnWriteArrayList<>();

    private record Measured(String metric, DoubleSupplier number) {}

    public void add(String metric, DoubleSupplier number) {
        all.add(new Measured(metric, number));
    }

    /** Returns the current values by metric name. A source that throws or returns NaN is skipped. */
    public Map<String, List<Double>> now() {
        Map<String, List<Double>> now = new LinkedHashMap<>();
        for (Measured measured : all) {
            try {
                double number = measured.number().getAsDouble();
                if (!Double.isNaN(number)) {
                    now.computeIfAbsent(measured.metric(), unused -> new ArrayList<>())
                            .add(number);
                }
            } catch (Throwable broken) {
                LOG.debug("Omitting metric {}: the plugin threw an exception", measured.metric(), broken);
            }
        }
        return now;
    }
}
