package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.DirectoryInventory;
import io.zookit.storage.StorageLocks;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps commands from changing the data of a running server. Zookit locks its storage. Apache ZooKeeper takes no lock, so its signs
 * are an open log and, because it opens none before its first write, its client port.
 */
public final class RunningServerGuard {
    private RunningServerGuard() {}

    /**
     * Throws a {@link StorageException} if a server visibly uses any storage in the directories of a configuration. This process must
     * not have one of them open, because testing a lock would release it.
     */
    public static void requireStopped(Config config) {
        requireStopped(config, id -> false);
    }

    /** Also tests the locks of {@link InstalledStorages}. */
    static void requireStopped(Config config, Predicate<String> plugins) {
        try {
            DirectoryInventory inventory = DirectoryInventory.scan(config, plugins);
            if (StorageLocks.isHeld(
                    inventory.paths().values().stream().flatMap(List::stream).toList())) {
                throw refusal(config.dataDir() + " is in use by another server", "Stop that server first");
            }
            if (inventory.withData().contains(StoredData.FILES)) {
                requireNoZooKeeper(config);
            }
        } catch (IOException unreadable) {
            throw new StorageException(config.dataDir() + " cannot be read: " + unreadable, unreadable);
        }
    }

    private static void requireNoZooKeeper(Config config) {
        Path logs = config.dataLogDir().resolve(StoredData.APACHE_FOLDER);
        Optional<ProcessHandle> writer = ProcessHandle.allProcesses()
                .filter(process -> !process.equals(ProcessHandle.current()) && hasLogOpen(process, logs))
                .findAny();
        if (writer.isPresent()) {
            throw refusal(
                    logs + " is in use by process " + writer.get().pid() + ", which has its log open",
                    "Stop that process first");
        }
        if (isClientPortInUse(config)) {
            throw refusal(
                    "the client port " + clientPort(config) + " of the server in " + config.dataDir() + " is in use",
                    "Stop the server first. If that server has other data, set another client port in this configuration");
        }
    }

    private static StorageException refusal(String evidence, String remedy) {
        return new StorageException(evidence + "; nothing was changed. " + remedy, null);
    }

    /** Only Linux shows the open files, and only to their user and root. */
    private static boolean hasLogOpen(ProcessHandle process, Path folder) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            String logs = folder.toRealPath().resolve("log.").toString();
            return descriptors.anyMatch(descriptor -> linkTarget(descriptor).startsWith(logs));
        } catch (IOException | UncheckedIOException notVisible) {
            return false;
        }
    }

    private static String linkTarget(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    /** Returns whether the client port, or else the TLS port, is in use on this machine. */
    public static boolean isClientPortInUse(Config config) {
        String host = (config.clientPort().isPresent() ? config.clientPortAddress() : config.secureClientPortAddress())
                .orElse(Config.ALL_ADDRESSES);
        // The address may belong to another machine.
        return bindFailure(new InetSocketAddress(host, clientPort(config))).isPresent()
                && bindFailure(new InetSocketAddress(host, 0)).isEmpty();
    }

    private static int clientPort(Config config) {
        return config.clientPort().orElse(config.secureClientPort().orElse(0));
    }

    /** Returns why a server could not listen on an address now. */
    public static Optional<IOException> bindFailure(InetSocketAddress address) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(address);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(failure);
        }
    }
}
