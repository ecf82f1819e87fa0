package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the snapshots in the data directory of Zookit or Apache ZooKeeper, while the server is running. */
final class SnapshotFiles {
    private static final Pattern NAME = Pattern.compile("snapshot\\.([0-9a-f]{1,16})");
    private static final String APACHE_MAGIC = "ZKSN";
    private static final String APACHE_END = "\0\0\0\1/";

    private SnapshotFiles() {}

    /** Returns the zxids of the completed snapshots in the subdirectories of {@code dataDir}. */
    static NavigableSet<Long> completed(Path dataDir) throws IOException {
        NavigableSet<Long> zxids = new TreeSet<>();
        for (Map.Entry<Long, Path> snapshot : all(dataDir).entrySet()) {
            if (isComplete(snapshot.getValue())) {
                zxids.add(snapshot.getKey());
            }
        }
        return zxids;
    }

    /** Deletes the snapshots that are older than a zxid. */
    static void deleteBefore(Path dataDir, long zxid) throws IOException {
        for (Path file : all(dataDir).headMap(zxid).values()) {
            Files.deleteIfExists(file);
        }
    }

    /** Returns the snapshots by zxid, including one that Apache ZooKeeper is still writing. */
    static NavigableMap<Long, Path> all(Path dataDir) throws IOException {
        NavigableMap<Long, Path> files = new TreeMap<>();
        List<Path> directories = new ArrayList<>(list(dataDir));
        directories.add(dataDir.resolve("version-2/mapdb-1"));
        for (Path directory : directories) {
            for (Path file : Files.isDirectory(directory) ? list(directory) : List.<Path>of()) {
                Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
                if (name.matches()) {
                    files.put(Long.parseUnsignedLong(name.group(1), 16), file);
                }
            }
        }
        return files;
    }

    /**
     * Returns whether a snapshot file is complete. Zookit gives a snapshot its final name only when it is complete.
     * Apache ZooKeeper uses the final name from the start, and appends an end marker on completion.
     */
    private static boolean isComplete(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            long size = channel.size();
            return size >= APACHE_END.length()
                    && (!hasAt(channel, 0, APACHE_MAGIC) || hasAt(channel, size - APACHE_END.length(), APACHE_END));
        } catch (NoSuchFileException purged) {
            return false;
        }
    }

    private static boolean hasAt(FileChannel channel, long position, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(text.length());
        channel.read(bytes, position);
        return bytes.flip().equals(StandardCharsets.US_ASCII.encode(text));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
