package io.zookit.kernel;

import io.zookit.kernel.diagnostics.TimeLimitedCalls;
import io.zookit.kernel.isolation.ContextLoader;
import io.zookit.kernel.loading.DiscoveredPlugin;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.SettingException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and closes metrics plugins, management plugins and plugins that implement {@link Lifecycle}. */
final class PluginLifecycles {
    private static final Logger LOG = LoggerFactory.getLogger(PluginLifecycles.class);

    private PluginLifecycles() {}

    /** Registers a plugin to be closed with the server, whether or not it gets started. */
    static void closeWith(DiscoveredPlugin plugin, Runnable close, ClosingStack running, TimeLimitedCalls calls) {
        running.push(() -> calls.call(plugin, "close", () -> inContext(plugin, close, "failed to close")));
    }

    /**
     * Starts a plugin.
     *
     * @throws StartException if the plugin cannot start; the message gives the reason
     */
    static void start(DiscoveredPlugin plugin, Lifecycle living) {
        ClassLoader before = ContextLoader.of(plugin.provider()).enter();
        try {
            living.start();
        } catch (SettingException invalid) {
            throw refusal(String.valueOf(invalid.getMessage()), invalid);
        } catch (Throwable failure) {
            if (failure instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw refusal(
                    plugin.place() + ": the plugin " + plugin.name() + " cannot start: " + text(failure), failure);
        } finally {
            ContextLoader.leave(before);
        }
    }

    /**
     * Starts a metrics or management plugin. The server continues without it if it fails or is slow to start.
     *
     * @param running receives the close action before the plugin is started
     */
    static void startOptional(
            DiscoveredPlugin plugin, Runnable start, Runnable close, ClosingStack running, TimeLimitedCalls calls) {
        closeWith(plugin, close, running, calls);
        Thread starting = calls.call(
                plugin,
                "start",
                () -> inContext(plugin, start, "failed to start; the server continues without the plugin"));
        if (starting.isAlive()) {
            running.push(starting::interrupt);
        }
    }

    private static void inContext(DiscoveredPlugin plugin, Runnable step, String failed) {
        ClassLoader before = ContextLoader.of(plugin.provider()).enter();
        try {
            step.run();
        } catch (Throwable failure) {
            LOG.warn("Plugin {} {}", plugin.name(), failed, failure);
        } finally {
            ContextLoader.leave(before);
        }
    }

    private static StartException refusal(String reason, Throwable cause) {
        StartException refusal = new StartException(List.of(reason));
        refusal.initCause(cause);
        return refusal;
    }

    /**
     * Describes a failure with its class name, which is often more informative than the message. For a missing file,
     * for example, the message is only the file name.
     */
    private static String text(Throwable failure) {
        String message = failure.getMessage();
        String type = failure.getClass().getSimpleName();
        return message == null || message.isBlank()
                ? type
                : type + ": " + message.lines().findFirst().orElse("");
    }
}
