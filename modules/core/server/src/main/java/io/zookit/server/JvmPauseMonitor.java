package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.jobs.JobRunner;
import io.zookit.spi.ServerClock;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects pauses of the JVM or its host by measuring how late a sleeping thread wakes up. */
final class JvmPauseMonitor implements JobRunner.Job {
    private static final Logger LOG = LoggerFactory.getLogger(JvmPauseMonitor.class);

    private final long sleepMillis;
    private final long infoMillis;
    private final long warnMillis;
    private final ServerClock clock;
    private final LongConsumer pauses;
    private boolean hasSlept;
    private long gcBeforeMillis;
    private long beforeMillis;

    /** @param pauses receives the delay of each wake-up in milliseconds, on the monitor's thread */
    JvmPauseMonitor(Config config, ServerClock clock, LongConsumer pauses) {
        this.sleepMillis = BasicKey.JVM_PAUSE_SLEEP_TIME_MS.number(config);
        this.infoMillis = BasicKey.JVM_PAUSE_INFO_THRESHOLD_MS.number(config);
        this.warnMillis = BasicKey.JVM_PAUSE_WARN_THRESHOLD_MS.number(config);
        this.clock = clock;
        this.pauses = pauses;
    }

    @Override
    public long work() {
        if (hasSlept) {
            wokeUp(clock.monotonicMillis() - beforeMillis, gcMillis() - gcBeforeMillis);
        }
        hasSlept = true;
        gcBeforeMillis = gcMillis();
        beforeMillis = clock.monotonicMillis();
        return sleepMillis;
    }

    /** Records one sleep, given its actual length and the time spent in garbage collection during it. */
    void wokeUp(long sleptMillis, long gcMillis) {
        long pauseMillis = Math.max(0, sleptMillis - sleepMillis);
        pauses.accept(pauseMillis);
        if (pauseMillis > warnMillis || pauseMillis > infoMillis) {
            // Log monitors match the beginning of this message, which is ZooKeeper's.
            Consumer<String> log = pauseMillis > warnMillis ? LOG::warn : LOG::info;
            log.accept("Detected pause in JVM or host machine (eg GC): pause of approximately " + pauseMillis
                    + " ms, with " + gcMillis + " ms of garbage collection");
        }
    }

    private static long gcMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }
}
