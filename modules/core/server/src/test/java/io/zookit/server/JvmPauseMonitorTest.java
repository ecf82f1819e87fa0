package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import io.zookit.spi.ServerClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JvmPauseMonitorTest {
    @Test
    void aPauseIsTheTimeBeyondTheRequestedSleep() {
        List<Long> pauses = new ArrayList<>();
        JvmPauseMonitor monitor = new JvmPauseMonitor(Config.builder().build(), ServerClock.system(), pauses::add);
        monitor.wokeUp(499, 0);
        monitor.wokeUp(2_500, 1_900);
        assertEquals(List.of(0L, 2_000L), pauses);
    }

    @Test
    void eachStepAfterTheFirstRecordsASample() {
        List<Long> pauses = new ArrayList<>();
        Config config =
                Config.builder().set("jvm.pause.sleep.time.ms", 86_400_000).build();
        JvmPauseMonitor monitor = new JvmPauseMonitor(config, ServerClock.system(), pauses::add);
        assertEquals(86_400_000, monitor.work());
        assertEquals(List.of(), pauses);
        monitor.work();
        monitor.work();
        assertEquals(List.of(0L, 0L), pauses);
    }
}
