package io.zookit.kernel;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.zookit.config.Config;
import io.zookit.spi.MemoryBudget;
import java.lang.management.ManagementFactory;

/** Determines how much of the JVM's memory a server may use. */
public final class ServerMemory {
    private static final long HEAP_BYTES_MIN = 32 << 20;

    private ServerMemory() {}

    /** Returns the budget for {@code limits.heapBytes}, with a proportional part of the JVM's direct memory. */
    public static MemoryBudget budget(Config config) {
        long jvmBytes = MemoryBudget.ofThisJvm().heapBytes();
        long configured = config.number("limits.heapBytes");
        long heapBytes = configured == 0 ? jvmBytes : Math.min(jvmBytes, Math.max(configured, HEAP_BYTES_MIN));
        long directBytes = directMemoryOption();
        return new MemoryBudget(
                heapBytes,
                directBytes == 0 ? heapBytes : (long) Math.ceil((double) heapBytes / jvmBytes * directBytes));
    }

    private static long directMemoryOption() {
        try {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return jvm == null
                    ? 0
                    : Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
        } catch (IllegalArgumentException notHotSpot) {
            return 0;
        }
    }
}
