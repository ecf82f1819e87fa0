package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.kernel.diagnostics.TimeLimitedCalls;
import io.zookit.kernel.isolation.ContextLoader;
import io.zookit.kernel.isolation.IsolatedPages;
import io.zookit.kernel.loading.DiscoveredPlugin;
import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginKind;
import io.zookit.spi.Setting;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.management.ManagementProvider;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.WatchedServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IsolatedPagesTest {
    private final AtomicInteger closed = new AtomicInteger();

    /** A plugin with pages at a path, if it has one. */
    private record Shown(String at) implements ManagementProvider, ManagementPlugin, PluginPages {
        @Override
        public String id() {
            return "shown";
        }

        @Override
        public List<Setting> settings() {
            return List.of();
        }

        @Override
        public ManagementPlugin create(PluginContext context) {
            return this;
        }

        @Override
        public Optional<PluginPages> pages() {
            return at.isEmpty() ? Optional.empty() : Optional.of(this);
        }

        @Override
        public String path() {
            if (at.equals("broken")) {
                throw new IllegalStateException("a bug");
            }
            if (at.equals("incomplete")) {
                throw new ServiceConfigurationError("no such library");
            }
            return at;
        }

        @Override
        public PageAnswer answer(PageRequest request) {
            return new PageAnswer(200, Map.of(), new byte[0]);
        }

        @Override
        public void start(WatchedServer server) {
            throw new ServiceConfigurationError("no such library");
        }

        @Override
        public void close() {}
    }

    private static Optional<String> path(String at) {
        Shown plugin = new Shown(at);
        return IsolatedPages.of("management/shown", ContextLoader.of(plugin), plugin::pages)
                .map(PluginPages::path);
    }

    @Test
    void serverStartsWithoutAFailedOptionalPlugin() {
        Shown plugin = new Shown("");
        DiscoveredPlugin candidate =
                new DiscoveredPlugin(new PluginName(PluginKind.MANAGEMENT, "shown"), plugin, "here");
        ClosingStack running = new ClosingStack();
        PluginLifecycles.startOptional(
                candidate,
                () -> plugin.start(null),
                closed::incrementAndGet,
                running,
                new TimeLimitedCalls(Thread::new, 0, line -> {}));
        running.close();
        assertEquals(1, closed.get());
    }

    @Test
    void pagesAreMountedUnderOnePathSegment() {
        assertEquals(Optional.of("/shown"), path("/shown"));
    }

    /** A plugin's pages must not prevent the server from starting. */
    @ParameterizedTest
    @ValueSource(strings = {"", "/", "shown", "/a/b", "/a?b", "broken", "incomplete"})
    void invalidPathIsIgnored(String at) {
        assertEquals(Optional.empty(), path(at));
    }
}
