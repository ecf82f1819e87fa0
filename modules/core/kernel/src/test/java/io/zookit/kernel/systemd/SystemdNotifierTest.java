package io.zookit.kernel.systemd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SystemdNotifierTest {
    private final SystemdNotifier notifier = new SystemdNotifier(Map.of());
    private final AtomicInteger extensions = new AtomicInteger();

    @Test
    void aHungStartupStopsExtendingItsTimeout() {
        notifier.extendTimeout(extensions::incrementAndGet, 0);
        assertEquals(150, extensions.get());
    }

    @Test
    void theExtensionsEndWithTheStartup() {
        notifier.extendTimeout(
                () -> {
                    if (extensions.incrementAndGet() == 3) {
                        notifier.notifyReady();
                    }
                },
                0);
        assertEquals(3, extensions.get());
    }
}
