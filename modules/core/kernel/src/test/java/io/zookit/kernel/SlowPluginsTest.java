package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.jobs.Worker;
import io.zookit.kernel.diagnostics.StackAttribution;
import io.zookit.kernel.diagnostics.TimeLimitedCalls;
import io.zookit.kernel.loading.DiscoveredPlugin;
import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginKind;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.session.SessionExpiryProvider;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A failing or slow plugin is reported by name, and an optional one does not block the server. */
@Timeout(60)
class SlowPluginsTest {
    /** Its package is treated as the plugin's code. */
    private static final class Mine implements SessionExpiryProvider {
        @Override
        public String id() {
            return "mine";
        }

        @Override
        public SessionExpiry create(PluginContext context) {
            throw new UnsupportedOperationException();
        }
    }

    private static final DiscoveredPlugin MINE =
            new DiscoveredPlugin(new PluginName(PluginKind.SESSION, "mine"), new Mine(), "plugins/session-mine");

    private final StackAttribution blame = new StackAttribution();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    SlowPluginsTest() {
        blame.know(List.of(MINE));
    }

    private static StackTraceElement frame(String type) {
        return new StackTraceElement(type, "call", type + ".java", 1);
    }

    private Optional<String> blamed(String... types) {
        RuntimeException failure = new RuntimeException("a bug");
        failure.setStackTrace(
                List.of(types).stream().map(SlowPluginsTest::frame).toArray(StackTraceElement[]::new));
        return blame.of(new IllegalStateException("further up", failure));
    }

    @Test
    void aFailureIsAttributedToTheLastPluginCalled() {
        Optional<String> mine = Optional.of("session/mine in plugins/session-mine");
        assertEquals(mine, blamed("io.zookit.kernel.Mine", "io.zookit.pipeline.Owner"));
        assertEquals(mine, blamed("java.util.ArrayList", "org.acme.Library", "io.zookit.kernel.Mine"));
        assertEquals(Optional.empty(), blamed("io.zookit.pipeline.Owner", "io.zookit.kernel.Mine"));
        assertEquals(Optional.empty(), blamed("org.acme.Library"));
        assertEquals(Optional.empty(), blamed());
    }

    @Test
    void aPluginThatBlocksTheStartupIsReported() throws InterruptedException {
        CountDownLatch named = new CountDownLatch(1);
        Worker watch = new Worker();
        watch.start(Thread::new, LifecycleStalls.watchCurrentThread("start", blame, thread -> 0, 1, line -> {
            lines.add(line);
            named.countDown();
        }));
        named.await();
        watch.stop();
        String line = lines.take();
        assertTrue(line.contains(" (server start) has waited "), line);
        assertTrue(line.contains(" ms for the plugin session/mine in plugins/session-mine, which is at "), line);
        assertTrue(line.contains("SlowPluginsTest.java:"), line);
    }

    @Test
    void serverContinuesWithoutAnOptionalPluginThatHangs() throws InterruptedException {
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        ClosingStack running = new ClosingStack();
        Runnable blocks = () -> {
            try {
                never.await();
            } catch (InterruptedException ended) {
                interrupted.countDown();
            }
        };
        PluginLifecycles.startOptional(MINE, blocks, blocks, running, new TimeLimitedCalls(Thread::new, 1, lines::add));
        String start = lines.take();
        assertTrue(
                start.contains("session/mine in plugins/session-mine has not completed its start after 1 ms"), start);
        running.close();
        assertTrue(interrupted.await(1, TimeUnit.MINUTES), "the start goes on after the close");
        String close = lines.take();
        assertTrue(close.contains("has not completed its close after 1 ms"), close);
        never.countDown();
    }
}
