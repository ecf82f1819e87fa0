package io.zookit.server.data;

import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the open files of processes. Only Linux shows them, and only to their user and root. Otherwise the results are empty. */
final class OpenFiles {
    // Columns of /proc/net/tcp.
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;

    private static final String LISTENING = "0A";

    private OpenFiles() {}

    /** Returns the paths of a process's descriptors, by the names of their files and sockets. */
    static Map<String, Path> of(ProcessHandle process) {
        Map<String, Path> files = new HashMap<>();
        try {
            Directories.list(Path.of("/proc", Long.toString(process.pid()), "fd"))
                    .forEach(descriptor -> files.put(nameOf(descriptor), descriptor));
            return files;
        } catch (IOException | UncheckedIOException notVisible) {
            return Map.of();
        }
    }

    private static String nameOf(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    /** Returns the names of the sockets that listen on a TCP port of any address. */
    static Set<String> socketsListeningOn(int port) {
        Set<String> sockets = new HashSet<>();
        try {
            for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
                for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                    String[] columns = line.strip().split(" +", -1);
                    if (columns[STATE].equals(LISTENING) && columns[LOCAL_ADDRESS].endsWith(":%04X".formatted(port))) {
                        sockets.add("socket:[" + columns[INODE] + "]");
                    }
                }
            }
            return sockets;
        } catch (IOException notVisible) {
            return Set.of();
        }
    }
}
