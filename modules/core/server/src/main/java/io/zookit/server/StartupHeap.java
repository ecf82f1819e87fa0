package io.zookit.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/** Returns the heap that only the startup has needed to the operating system. */
final class StartupHeap {
    private static final long DELAY_MILLIS = 10_000;

    /** A full collection of this much takes a few tens of milliseconds. */
    private static final long BYTES_MAX = 32 << 20;

    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final String FREE_PERCENT = "10";

    private StartupHeap() {}

    /** Waits until the startup's background work has ended, and then shrinks a G1 heap once, unless data or load have made it grow. */
    static void releaseLater() {
        try {
            Thread.sleep(DELAY_MILLIS);
            Runtime runtime = Runtime.getRuntime();
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            if (jvm != null && Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue())) {
                release(
                        name -> jvm.getVMOption(name).getValue(),
                        jvm::setVMOption,
                        runtime.totalMemory() - runtime.freeMemory(),
                        System::gc);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (IllegalArgumentException unsupported) {
            LoggerFactory.getLogger(StartupHeap.class).debug("This JVM cannot shrink its heap", unsupported);
        }
    }

    /** Collects only with the scripts' default options: a small initial heap, and a smaller minimum. {@code -Xms} makes both equal. */
    static void release(
            UnaryOperator<String> option, BiConsumer<String, String> setOption, long usedBytes, Runnable collect) {
        long initialBytes = Long.parseLong(option.apply("InitialHeapSize"));
        if (usedBytes > BYTES_MAX
                || initialBytes > BYTES_MAX
                || Long.parseLong(option.apply("MinHeapSize")) >= initialBytes) {
            return;
        }
        String minFree = option.apply(MIN_FREE);
        String maxFree = option.apply(MAX_FREE);
        setOption.accept(MIN_FREE, FREE_PERCENT);
        setOption.accept(MAX_FREE, FREE_PERCENT);
        collect.run();
        setOption.accept(MAX_FREE, maxFree);
        setOption.accept(MIN_FREE, minFree);
    }
}
