package io.zookit.kernel.diagnostics;

import io.zookit.kernel.loading.PluginName;
import io.zookit.model.Escapes;
import io.zookit.spi.PluginKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The readiness and warning checks that plugins register while they are being created. Thread-safe. */
public final class ReadinessChecks {
    private static final Logger LOG = LoggerFactory.getLogger(ReadinessChecks.class);
    private static final int REASON_CHARACTERS_MAX = 200;
    private static final int WARNING_CHARACTERS_MAX = 1000;

    private final List<Registered> all = new CopyOnWriteArrayList<>();

    private record Registered(PluginName plugin, Supplier<Optional<String>> check, boolean isWarning) {
        Optional<String> failure() {
            try {
                return check.get()
                        .map(reason ->
                                Escapes.mask(reason, isWarning ? WARNING_CHARACTERS_MAX : REASON_CHARACTERS_MAX));
            } catch (Throwable broken) {
                LOG.debug("The readiness check of plugin {} failed", plugin, broken);
                // The message could contain secrets, and the probe is not authenticated.
                return Optional.of((isWarning ? "a check of plugin " + plugin : "its check") + " threw "
                        + broken.getClass().getName());
            }
        }
    }

    /** Adds a check. */
    public void add(PluginName plugin, Supplier<Optional<String>> check) {
        all.add(new Registered(plugin, check, false));
    }

    /** Adds a check that does not affect readiness. */
    public void addWarning(PluginName plugin, Supplier<Optional<String>> check) {
        all.add(new Registered(plugin, check, true));
    }

    /** Replaces the checks of one kind of plugin with those of a load of only that kind. */
    public void replace(PluginKind kind, ReadinessChecks next) {
        all.removeIf(each -> each.plugin().kind() == kind);
        all.addAll(next.all);
    }

    /** Returns whether a plugin has registered a check. */
    public boolean includes(PluginName plugin) {
        return all.stream().anyMatch(each -> each.plugin().equals(plugin));
    }

    /** Returns the plugin and the reason of each check that fails or throws. */
    public List<String> failures() {
        return all.stream()
                .filter(each -> !each.isWarning())
                .flatMap(each ->
                        each.failure().stream().map(reason -> "plugin " + each.plugin() + " is not ready: " + reason))
                .toList();
    }

    /** Returns the current warnings. Plugins that share a file may report the same one. */
    public List<String> warnings() {
        return all.stream()
                .filter(Registered::isWarning)
                .flatMap(each -> each.failure().stream())
                .distinct()
                .toList();
    }
}
