package io.zookit.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.zookit.config.Config;
import io.zookit.config.keys.NetworkKey;
import io.zookit.kernel.ServerMemory;
import io.zookit.spi.MemoryBudget;
import java.lang.management.ManagementFactory;

/**
 * The properties of a server's Java heap, which determine how much data the server accepts.
 *
 * @param maxBytes the maximum heap size
 * @param compressedReferences whether a reference takes four bytes instead of eight
 * @param regionBytes the size of the garbage collector's regions, or 0 if the heap is contiguous
 */
public record ServerHeap(long maxBytes, boolean compressedReferences, long regionBytes) {

    /** The region size assumed for a collector that does not report one: the smallest that G1 uses. */
    private static final long UNKNOWN_REGION_BYTES = 1 << 20;

    private static final long ZGC_PAGE_BYTES = 2 << 20;
    private static final long SHENANDOAH_REGION_BYTES_MIN = 256 << 10;
    private static final long SHENANDOAH_REGIONS = 2_048;

    /** Returns the heap of this JVM. If the JVM does not report its layout, assumes the one in which data takes the most memory. */
    public static ServerHeap ofThisJvm() {
        long maxBytes = MemoryBudget.ofThisJvm().heapBytes();
        try {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            if (jvm != null) {
                return new ServerHeap(maxBytes, isOn(jvm, "UseCompressedOops"), regionBytes(jvm, maxBytes));
            }
        } catch (IllegalArgumentException notHotSpot) {
            // Fall through to the default layout.
        }
        return new ServerHeap(maxBytes, false, UNKNOWN_REGION_BYTES);
    }

    /** Returns the part of this JVM's heap that a server with the given configuration may use. */
    public static ServerHeap of(Config config) {
        ServerHeap jvm = ofThisJvm();
        return new ServerHeap(ServerMemory.budget(config).heapBytes(), jvm.compressedReferences, jvm.regionBytes);
    }

    private static long regionBytes(HotSpotDiagnosticMXBean jvm, long maxBytes) {
        if (isOn(jvm, "UseSerialGC") || isOn(jvm, "UseParallelGC")) {
            return 0;
        } else if (isOn(jvm, "UseG1GC")) {
            return Long.parseLong(jvm.getVMOption("G1HeapRegionSize").getValue());
        } else if (isOn(jvm, "UseZGC")) {
            return ZGC_PAGE_BYTES;
        }
        // Shenandoah does not report the size that it has chosen.
        return isOn(jvm, "UseShenandoahGC")
                ? Math.max(SHENANDOAH_REGION_BYTES_MIN, Long.highestOneBit(maxBytes / SHENANDOAH_REGIONS))
                : UNKNOWN_REGION_BYTES;
    }

    private static boolean isOn(HotSpotDiagnosticMXBean jvm, String option) {
        return Boolean.parseBoolean(jvm.getVMOption(option).getValue());
    }

    /** Returns the value of {@code limits.dataBytes} for this heap, or 0 if the limit is disabled. */
    public long dataLimitBytes(Config config) {
        long configured = NetworkKey.LIMITS_DATA_BYTES.number(config);
        return configured < 0 ? MemoryBudget.of(maxBytes).dataBytes() : configured;
    }
}
