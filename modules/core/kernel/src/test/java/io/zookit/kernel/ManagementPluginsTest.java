package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginKind;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.Setting;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.management.ManagementProvider;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The selection, settings and server access of management plugins, and of metrics plugins beside them. */
class ManagementPluginsTest {
    @TempDir
    Path directory;

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final WatchedServer server = (WatchedServer) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {WatchedServer.class}, (proxy, method, arguments) -> {
                calls.add(method.getName());
                return null;
            });

    private abstract static class Recording {
        final List<WatchedServer> started = new CopyOnWriteArrayList<>();
        private final String id;
        String port;

        Recording(String id) {
            this.id = id;
        }

        public String id() {
            return id;
        }

        public List<Setting> settings() {
            return List.of(new Setting("port", "0", "The port."), Setting.standard("forceHttps", "admin.forceHttps"));
        }

        public void start(WatchedServer given) {
            started.add(given);
        }

        public void close() {}
    }

    private static final class Management extends Recording implements ManagementProvider, ManagementPlugin {
        Management(String id) {
            super(id);
        }

        @Override
        public ManagementPlugin create(PluginContext context) {
            port = context.settings().text("port").orElseThrow();
            return this;
        }
    }

    private static final class Exporter extends Recording implements MetricsExporterProvider, MetricsExporter {
        Exporter(String id) {
            super(id);
        }

        @Override
        public MetricsExporter create(PluginContext context) {
            port = context.settings().text("port").orElseThrow();
            return this;
        }
    }

    /** Starts the plugins, and returns the problems other than the absence of the other kinds. */
    private List<String> start(String lines, PluginProvider<?>... providers) {
        Config.Builder builder = Config.builder().dataDir(directory);
        for (String line : lines.split(" ")) {
            builder.set(line.split("=")[0], line.split("=")[1]);
        }
        PluginAssembler assembly =
                new PluginAssembler(builder.build(), Surroundings.ofMachine("test"), EnumSet.allOf(PluginKind.class));
        try (ClosingStack running = new ClosingStack()) {
            assembly.assemble(PluginSource.instances(providers)).startMetrics(server, running);
        }
        List<String> problems = new ArrayList<>();
        for (Problem problem : assembly.problems()) {
            if (problem.message().contains("metrics") || problem.message().contains("management")) {
                problems.add(problem.message());
            }
        }
        return problems;
    }

    @ParameterizedTest
    @CsvSource({"admin, management.admin.port=1", "own, plugin.management=own management.own.port=1"})
    void managementPluginStartsOnceWithFullAccess(String id, String lines) {
        Management plugin = new Management(id);
        assertEquals(List.of(), start(lines, plugin));
        assertEquals("1", plugin.port);
        assertEquals(1, plugin.started.size());
        assertTrue(server == plugin.started.get(0));
    }

    @Test
    void keysOfTheWrongKindAreRejected() {
        Config config = Config.builder()
                .dataDir(directory)
                .set("plugin.metrics", "admin")
                .set("metrics.admin.port", "1")
                .set("metrics.admin.forceHttps", "true")
                .build();
        PluginAssembler assembly =
                new PluginAssembler(config, Surroundings.ofMachine("test"), EnumSet.allOf(PluginKind.class));
        assembly.assemble(PluginSource.instances(new Management("admin")));
        String errors = Problem.errorsOf(assembly.problems()).toString();
        assertTrue(errors.contains("plugin.metrics=admin"), errors);
        assertTrue(errors.contains("Did you mean management.admin.port?"), errors);
        assertTrue(errors.contains("Did you mean admin.forceHttps?"), errors);
    }

    @Test
    void exporterHasNoManagementAccess() {
        Exporter plugin = new Exporter("own");
        assertEquals(List.of(), start("plugin.metrics=own", plugin));
        WatchedServer view = plugin.started.get(0);
        assertTrue(view.state().isEmpty());
        assertEquals(List.of(), view.pages());
        assertThrows(ServerBusyException.class, () -> view.connect(null, null));
        view.metrics();
        view.life();
        view.readiness();
        view.commands();
        view.run("monitor", Map.of());
        assertEquals(List.of("metrics", "life", "readiness", "commands", "run"), calls);
    }
}
