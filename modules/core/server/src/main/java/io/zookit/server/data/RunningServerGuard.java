package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.StorageLocks;
import io.zookit.storagehost.layout.StoredData;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps commands from changing the data of a running server. Zookit locks its storage. Apache ZooKeeper takes no lock, so its signs
 * are an open log and, because it opens none before its first write, its client port. A copy of its data may have the same
 * port in its configuration, so a listener that visibly uses other data does not count.
 */
public final class RunningServerGuard {
    private RunningServerGuard() {}

    /**
     * Throws a {@link StorageException} if a server visibly uses any storage in the directories. This process must not have one of them open,
     * because testing a lock would release it.
     */
    public static void requireStopped(DataDirectory directory) {
        Config config = directory.config();
        DirectoryInventory inventory = directory.scan();
        List<Path> paths = inventory.copies().stream()
                .flatMap(copy -> copy.entries().stream())
                .toList();
        if (directory.read(() -> StorageLocks.isHeld(paths))) {
            throw refusal(config.dataDir() + " is in use by another server", "Stop that server first");
        }
        if (inventory.withData().contains(StoredData.FILES)) {
            requireClosedLog(config);
            requireFreePort(config);
        }
    }

    /** Throws a {@link StorageException} if ZooKeeper is writing the log. This suffices for a command that only reads. */
    public static void requireClosedLog(Config config) {
        Path logs = StoredData.apacheFolder(config.dataLogDir());
        Optional<ProcessHandle> writer =
                otherProcesses().filter(process -> hasLogOpen(process, logs)).findAny();
        if (writer.isPresent()) {
            throw refusal(
                    logs + " is in use by process " + writer.get().pid() + ", which has its log open",
                    "Stop that process first");
        }
    }

    private static void requireFreePort(Config config) {
        if (isClientPortInUse(config) && !listenersUseOtherData(config)) {
            throw refusal(
                    "the client port " + clientPort(config) + " of the server in " + config.dataDir() + " is in use",
                    "Stop the server first. If that server has other data, set another client port in this configuration");
        }
    }

    private static StorageException refusal(String evidence, String remedy) {
        return new StorageException(evidence + "; nothing was changed. " + remedy, null);
    }

    private static Stream<ProcessHandle> otherProcesses() {
        return ProcessHandle.allProcesses().filter(process -> !process.equals(ProcessHandle.current()));
    }

    private static boolean hasLogOpen(ProcessHandle process, Path folder) {
        try {
            String logs = folder.toRealPath().resolve("log.").toString();
            return OpenFiles.of(process).keySet().stream().anyMatch(name -> name.startsWith(logs));
        } catch (IOException missing) {
            return false;
        }
    }

    private static boolean listenersUseOtherData(Config config) {
        Set<String> sockets = OpenFiles.socketsListeningOn(clientPort(config));
        return !sockets.isEmpty()
                && otherProcesses()
                        .map(OpenFiles::of)
                        .filter(files -> usesOtherData(files, config))
                        .flatMap(files -> files.keySet().stream())
                        .toList()
                        .containsAll(sockets);
    }

    /** Compares the files instead of their paths, which differ in a container. */
    private static boolean usesOtherData(Map<String, Path> files, Config config) {
        List<Path> descriptors = files.entrySet().stream()
                .filter(file -> StoredData.isKeptOpen(file.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        try {
            for (Path descriptor : descriptors) {
                for (Path root : Directories.of(config)) {
                    Path own = StoredData.apacheFolder(root)
                            .resolve(Files.readSymbolicLink(descriptor).getFileName());
                    if (Files.exists(own) && Files.isSameFile(own, descriptor)) {
                        return false;
                    }
                }
            }
            return !descriptors.isEmpty();
        } catch (IOException closed) {
            return false;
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
