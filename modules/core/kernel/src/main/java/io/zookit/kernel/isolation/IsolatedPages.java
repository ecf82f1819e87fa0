package io.zookit.kernel.isolation;

import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps the web pages that a plugin serves so that each request runs with that plugin's class loader as the context
 * class loader. The plugin can then find its own libraries, although the HTTP thread belongs to another plugin.
 */
public record IsolatedPages(String path, PluginPages pages, ContextLoader context) implements PluginPages {
    private static final Logger LOG = LoggerFactory.getLogger(IsolatedPages.class);
    private static final Pattern PATH = Pattern.compile("/[A-Za-z0-9_-]+");

    /**
     * Returns the wrapped pages of a plugin. Invalid pages are logged and skipped, because a monitoring failure must
     * not stop the server.
     */
    public static Optional<PluginPages> of(
            String name, ContextLoader context, Supplier<Optional<PluginPages>> offered) {
        try {
            Optional<PluginPages> pages = context.call(offered);
            if (pages.isEmpty()) {
                return pages;
            }
            String path = context.call(pages.get()::path);
            if (PATH.matcher(path).matches()) {
                return Optional.of(new IsolatedPages(path, pages.get(), context));
            }
            LOG.warn(
                    "Not serving the web pages of plugin {}: invalid URL path {}. The path must be a single segment, such as /console",
                    name,
                    path);
        } catch (Throwable failure) {
            LOG.warn("Not serving the web pages of plugin {}: the plugin threw an exception", name, failure);
        }
        return Optional.empty();
    }

    @Override
    public PageAnswer answer(PageRequest request) {
        return context.call(() -> pages.answer(request));
    }
}
