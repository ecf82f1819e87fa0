package io.zookit.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

/**
 * Provides the host name of this machine without blocking. The DNS lookup runs once, on a separate thread, because an
 * unresponsive resolver can take many seconds. Until it completes, the kernel's host name is used.
 */
final class HostName {
    private static final Path KERNEL_NAME = Path.of("/proc/sys/kernel/hostname");

    private volatile String name;

    /**
     * @param known the name that is available without a lookup
     * @param lookup returns the fully qualified name; may block
     * @param threads creates the lookup thread, which ends after the lookup and is never joined
     */
    HostName(String known, Supplier<String> lookup, ThreadFactory threads) {
        this.name = known;
        threads.newThread(() -> name = lookup.get()).start();
    }

    /** Starts looking up the name of the local machine. */
    static HostName ofMachine(ThreadFactory threads) {
        String known = known();
        return new HostName(known, () -> lookedUp(known), threads);
    }

    private static String known() {
        try {
            return Files.readString(KERNEL_NAME).trim();
        } catch (IOException notLinux) {
            return ServerRuntimeInfo.UNKNOWN_VALUE;
        }
    }

    private static String lookedUp(String known) {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException unknown) {
            return known;
        }
    }

    /** Returns the result of the lookup if it has completed, otherwise the initial name. Thread-safe. */
    String name() {
        return name;
    }
}
