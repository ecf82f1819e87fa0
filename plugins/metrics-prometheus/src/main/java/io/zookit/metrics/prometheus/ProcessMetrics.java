package io.zookit.metrics.prometheus;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Collects JVM and process metrics, under the names that ZooKeeper 3.9 uses. Thread-safe. */
final class ProcessMetrics implements AutoCloseable {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MILLIS_PER_SECOND = 1e3;
    private static final int BYTES_PER_KILOBYTE = 1024;

    private final AllocatedBytes allocated = new AllocatedBytes();

    /** Starts listening for garbage collection notifications. */
    void open() {
        allocated.open();
    }

    @Override
    public void close() {
        allocated.close();
    }

    /** Returns the current values of all JVM and process metrics. */
    List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>();
        memory(metrics);
        pools(metrics);
        collectors(metrics);
        threads(metrics);
        classes(metrics);
        buffers(metrics);
        process(metrics);
        return metrics;
    }

    private static Metric scalar(Metric.Type type, String name, String meaning, Number value) {
        return new Metric(name, type, meaning, List.of(new Sample(name, value.doubleValue())));
    }

    private static Metric labeled(
            Metric.Type type, String name, String meaning, String label, Map<String, Long> values) {
        List<Sample> samples = new ArrayList<>();
        values.forEach((key, value) -> samples.add(new Sample(name, Map.of(label, key), value)));
        return new Metric(name, type, meaning, samples);
    }

    private static void usage(
            List<Metric> metrics, String prefix, String label, String subject, Map<String, MemoryUsage> usages) {
        Map<String, ToLongFunction<MemoryUsage>> parts = new LinkedHashMap<>();
        parts.put("used", MemoryUsage::getUsed);
        parts.put("committed", MemoryUsage::getCommitted);
        parts.put("max", MemoryUsage::getMax);
        parts.put("init", MemoryUsage::getInit);
        parts.forEach((part, read) -> {
            Map<String, Long> values = new LinkedHashMap<>();
            usages.forEach((key, usage) -> values.put(key, read.applyAsLong(usage)));
            metrics.add(labeled(
                    Metric.Type.GAUGE,
                    prefix + part,
                    "Bytes of " + subject + ": " + part + "; -1 for unknown.",
                    label,
                    values));
        });
    }

    private static void memory(List<Metric> metrics) {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        Map<String, MemoryUsage> areas = new LinkedHashMap<>();
        areas.put("heap", memory.getHeapMemoryUsage());
        areas.put("nonheap", memory.getNonHeapMemoryUsage());
        usage(metrics, "jvm_memory_bytes_", "area", "a memory area", areas);
    }

    private void pools(List<Metric> metrics) {
        Map<String, MemoryUsage> pools = new LinkedHashMap<>();
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage usage = pool.getUsage();
            // The usage is null if the pool is no longer valid.
            if (usage != null) {
                pools.put(pool.getName(), usage);
            }
        }
        usage(metrics, "jvm_memory_pool_bytes_", "pool", "a memory pool", pools);
        metrics.add(labeled(
                Metric.Type.COUNTER,
                "jvm_memory_pool_allocated_bytes_total",
                "Bytes allocated in a memory pool, as of the last garbage collection.",
                "pool",
                allocated.byPool()));
    }

    private static void collectors(List<Metric> metrics) {
        String name = "jvm_gc_collection_seconds";
        List<Sample> samples = new ArrayList<>();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            Map<String, String> label = Map.of("gc", collector.getName());
            samples.add(new Sample(name + "_count", label, collector.getCollectionCount()));
            samples.add(new Sample(name + "_sum", label, collector.getCollectionTime() / MILLIS_PER_SECOND));
        }
        metrics.add(new Metric(name, Metric.Type.SUMMARY, "Time spent in a garbage collector, in seconds.", samples));
    }

    private static void threads(List<Metric> metrics) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        metrics.add(
                scalar(Metric.Type.GAUGE, "jvm_threads_current", "Current thread count.", threads.getThreadCount()));
        metrics.add(scalar(Metric.Type.GAUGE, "jvm_threads_daemon", "Daemon threads.", threads.getDaemonThreadCount()));
        metrics.add(scalar(Metric.Type.GAUGE, "jvm_threads_peak", "Peak thread count.", threads.getPeakThreadCount()));
        metrics.add(scalar(
                Metric.Type.COUNTER,
                "jvm_threads_started_total",
                "Threads started.",
                threads.getTotalStartedThreadCount()));
        metrics.add(scalar(
                Metric.Type.GAUGE,
                "jvm_threads_deadlocked",
                "Threads that are deadlocked on monitors or synchronizers.",
                count(threads.findDeadlockedThreads())));
        metrics.add(scalar(
                Metric.Type.GAUGE,
                "jvm_threads_deadlocked_monitor",
                "Threads that are deadlocked on monitors.",
                count(threads.findMonitorDeadlockedThreads())));
        Map<Thread.State, Long> byState = new EnumMap<>(Thread.State.class);
        for (Thread.State state : Thread.State.values()) {
            byState.put(state, 0L);
        }
        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds(), 0)) {
            // The entry is null if the thread has terminated in the meantime.
            if (thread != null) {
                byState.merge(thread.getThreadState(), 1L, Long::sum);
            }
        }
        Map<String, Long> states = new LinkedHashMap<>();
        byState.forEach((state, number) -> states.put(state.name(), number));
        metrics.add(labeled(Metric.Type.GAUGE, "jvm_threads_state", "Threads by state.", "state", states));
    }

    private static int count(long @Nullable [] threads) {
        return threads == null ? 0 : threads.length;
    }

    private static void classes(List<Metric> metrics) {
        ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
        metrics.add(scalar(
                Metric.Type.GAUGE, "jvm_classes_loaded", "Classes currently loaded.", classes.getLoadedClassCount()));
        metrics.add(scalar(
                Metric.Type.COUNTER,
                "jvm_classes_loaded_total",
                "Classes loaded.",
                classes.getTotalLoadedClassCount()));
        metrics.add(scalar(
                Metric.Type.COUNTER,
                "jvm_classes_unloaded_total",
                "Classes unloaded.",
                classes.getUnloadedClassCount()));
    }

    private static void buffers(List<Metric> metrics) {
        Map<String, ToLongFunction<BufferPoolMXBean>> parts = new LinkedHashMap<>();
        parts.put("used_bytes", BufferPoolMXBean::getMemoryUsed);
        parts.put("capacity_bytes", BufferPoolMXBean::getTotalCapacity);
        parts.put("used_buffers", BufferPoolMXBean::getCount);
        parts.forEach((part, read) -> {
            Map<String, Long> values = new LinkedHashMap<>();
            for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
                values.put(pool.getName(), read.applyAsLong(pool));
            }
            metrics.add(labeled(
                    Metric.Type.GAUGE,
                    "jvm_buffer_pool_" + part,
                    "Off-heap buffer pools: " + part.replace('_', ' ') + ".",
                    "pool",
                    values));
        });
    }

    private static void process(List<Metric> metrics) {
        RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("version", runtime.getVmVersion());
        labels.put("vendor", runtime.getVmVendor());
        labels.put("runtime", runtime.getVmName());
        metrics.add(new Metric(
                "jvm_info", Metric.Type.GAUGE, "JVM version information.", List.of(new Sample("jvm_info", labels, 1))));
        metrics.add(scalar(
                Metric.Type.GAUGE,
                "process_start_time_seconds",
                "Start time of the process, in seconds since the Unix epoch.",
                runtime.getStartTime() / MILLIS_PER_SECOND));
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            metrics.add(scalar(
                    Metric.Type.COUNTER,
                    "process_cpu_seconds_total",
                    "CPU time of the process, in seconds.",
                    system.getProcessCpuTime() / NANOS_PER_SECOND));
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            metrics.add(scalar(Metric.Type.GAUGE, "process_open_fds", "Open file descriptors.", openFiles(unix)));
            metrics.add(scalar(
                    Metric.Type.GAUGE,
                    "process_max_fds",
                    "Maximum number of open file descriptors.",
                    unix.getMaxFileDescriptorCount()));
        }
        processMemory(metrics);
    }

    /**
     * Returns the number of open file descriptors. The JDK needs a descriptor to count them and throws an internal
     * error if none is left, which means that all are in use.
     */
    private static long openFiles(UnixOperatingSystemMXBean unix) {
        try {
            return unix.getOpenFileDescriptorCount();
        } catch (InternalError noneLeft) {
            return unix.getMaxFileDescriptorCount();
        }
    }

    /** Adds the resident and virtual memory sizes, which are available only on Linux. */
    private static void processMemory(List<Metric> metrics) {
        if (!Files.isReadable(STATUS)) {
            return;
        }
        Map<String, Long> kilobytes = new LinkedHashMap<>();
        try {
            for (String line : Files.readAllLines(STATUS, StandardCharsets.ISO_8859_1)) {
                String[] words = line.split("\\s+", -1);
                if (words.length == 3 && words[2].equals("kB")) {
                    kilobytes.put(words[0], Long.parseLong(words[1]));
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(STATUS + " cannot be read", unreadable);
        }
        Long resident = kilobytes.get("VmRSS:");
        Long virtual = kilobytes.get("VmSize:");
        if (resident != null && virtual != null) {
            metrics.add(scalar(
                    Metric.Type.GAUGE,
                    "process_resident_memory_bytes",
                    "Resident memory size, in bytes.",
                    (double) resident * BYTES_PER_KILOBYTE));
            metrics.add(scalar(
                    Metric.Type.GAUGE,
                    "process_virtual_memory_bytes",
                    "Virtual memory size, in bytes.",
                    (double) virtual * BYTES_PER_KILOBYTE));
        }
    }
}
