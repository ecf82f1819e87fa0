package io.zookit.kernel;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import io.zookit.config.Config;
import io.zookit.config.keys.NetworkKey;
import io.zookit.spi.MemoryBudget;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.OptionalLong;

/** Determines how much of the JVM's memory a server may use. */
public final class ServerMemory {
    private static final long HEAP_BYTES_MIN = 32 << 20;

    /** The JVM's memory for classes, compiled code, threads and the collector. The default heap of the scripts leaves room for it. */
    private static final long JVM_BYTES = 80 << 20;

    private ServerMemory() {}

    /** Returns the budget for {@code limits.heapBytes}, with a proportional part of the JVM's direct memory. */
    public static MemoryBudget budget(Config config) {
        long jvmBytes = MemoryBudget.ofThisJvm().heapBytes();
        long configured = NetworkKey.LIMITS_HEAP_BYTES.number(config);
        long heapBytes = configured == 0 ? jvmBytes : Math.min(jvmBytes, Math.max(configured, HEAP_BYTES_MIN));
        long directBytes = option("MaxDirectMemorySize").orElse(0);
        return new MemoryBudget(
                heapBytes,
                directBytes == 0 ? heapBytes : (long) Math.ceil((double) heapBytes / jvmBytes * directBytes));
    }

    /** Returns a warning if this process can outgrow the memory of its container or machine. */
    public static Optional<String> oversizeWarning() {
        long heapBytes = MemoryBudget.ofThisJvm().heapBytes();
        long directBytes = option("MaxDirectMemorySize").orElse(heapBytes);
        long bufferBytes = 2 * new MemoryBudget(heapBytes, directBytes).inputBufferBytes();
        long neededBytes = heapBytes + bufferBytes + JVM_BYTES;
        long availableBytes = availableBytes();
        if (neededBytes <= availableBytes) {
            return Optional.empty();
        }
        return Optional.of("A heap of " + (heapBytes >> 20) + " MB needs up to " + (neededBytes >> 20)
                + " MB with direct memory and the JVM itself, but the container or machine has "
                + (availableBytes >> 20) + " MB. The kernel may kill the process before its heap is full."
                + " Reduce the heap or add memory.");
    }

    /** Returns whether the container or machine has room for two JVMs that fill a heap like this one's. */
    public static boolean fitsTwice() {
        return 2 * (MemoryBudget.ofThisJvm().heapBytes() + JVM_BYTES) <= availableBytes();
    }

    private static long availableBytes() {
        return option("MaxRAM").orElseGet(ServerMemory::physicalBytes);
    }

    /** Returns the memory limit of the container, or the memory of the machine. */
    private static long physicalBytes() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                        && system.getTotalMemorySize() > 0
                ? system.getTotalMemorySize()
                : Long.MAX_VALUE;
    }

    /** Returns the value of a JVM option for a size, unless it has its default or the JVM does not support it. */
    private static OptionalLong option(String name) {
        try {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            VMOption option = jvm == null ? null : jvm.getVMOption(name);
            long bytes = option == null || option.getOrigin() == VMOption.Origin.DEFAULT
                    ? 0
                    : Long.parseLong(option.getValue());
            return bytes == 0 ? OptionalLong.empty() : OptionalLong.of(bytes);
        } catch (IllegalArgumentException notHotSpot) {
            return OptionalLong.empty();
        }
    }
}
