package io.zookit.console;

import io.zookit.spi.ServerClock;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.WatchedServer;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The console plugin of one server. It serves its pages on the admin server's port, and creates their handler on the
 * first request.
 */
final class Console implements ManagementPlugin, PluginPages {
    private final boolean enabled;
    private final OwnPage origin;
    private final Users users;
    private final boolean writable;
    private final ServerClock clock;
    private final ThreadFactory threads;
    private final ChartSamples samples;
    // All guarded by this.
    private @Nullable WatchedServer server;
    private @Nullable ConsolePages pages;
    private @Nullable ChartSampler sampler;

    /**
     *
     * @param origin the origin check for requests
     * @param writable whether logged-in users may change znodes
     * @param threads creates the threads that sample metrics and expire idle visitors
     */
    Console(boolean enabled, OwnPage origin, Users users, boolean writable, ServerClock clock, ThreadFactory threads) {
        this.enabled = enabled;
        this.origin = origin;
        this.users = users;
        this.writable = writable;
        this.clock = clock;
        this.threads = threads;
        this.samples = new ChartSamples(clock);
    }

    @Override
    public Optional<PluginPages> pages() {
        return enabled ? Optional.of(this) : Optional.empty();
    }

    @Override
    public synchronized void start(WatchedServer watched) {
        server = watched;
        if (enabled && sampler == null) {
            sampler = ChartSampler.start(watched, samples, threads);
        }
    }

    @Override
    public String path() {
        return ConsolePages.PATH;
    }

    @Override
    public PageAnswer answer(PageRequest request) {
        ConsolePages handler = getOrCreatePages();
        return handler == null ? ConsolePages.closed() : handler.answer(request);
    }

    private synchronized @Nullable ConsolePages getOrCreatePages() {
        if (pages == null && server != null) {
            pages = new ConsolePages(server, origin, users, writable, samples, clock, threads);
        }
        return pages;
    }

    @Override
    public synchronized void close() {
        if (pages != null) {
            pages.close();
        }
        if (sampler != null) {
            sampler.close();
        }
        sampler = null;
        pages = null;
        server = null;
    }
}
