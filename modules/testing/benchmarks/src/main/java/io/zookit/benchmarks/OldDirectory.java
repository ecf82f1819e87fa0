package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.Adler32;

/** Writes a ZooKeeper data directory that was never purged: a small snapshot and a log file for each hour, and an epoch for each week. */
final class OldDirectory {
    private static final int HOURS_PER_EPOCH = 168;
    private static final int FILE_BYTES_MAX = 1_024;
    private static final int FORMAT_VERSION = 2;
    private static final int SET_DATA = 5;
    private static final int ALL_PERMISSIONS = 31;

    private OldDirectory() {}

    /** @param directory the directory {@code version-2} */
    static void write(Path directory, int hours) throws IOException {
        Files.createDirectories(directory);
        Instant start = Instant.now().minus(Duration.ofHours(hours));
        long epoch = 0;
        for (int hour = 0; hour < hours; hour++) {
            epoch = 1L + hour / HOURS_PER_EPOCH;
            long zxid = (epoch << Integer.SIZE) + 1 + hour % HOURS_PER_EPOCH;
            FileTime time = FileTime.from(start.plus(Duration.ofHours(hour)));
            store(directory.resolve("log." + Long.toHexString(zxid)), log(zxid, hour + 1, time.toMillis()), time);
            store(directory.resolve("snapshot." + Long.toHexString(zxid)), snapshot(zxid, hour + 1), time);
        }
        Files.writeString(directory.resolve("acceptedEpoch"), Long.toString(epoch));
        Files.writeString(directory.resolve("currentEpoch"), Long.toString(epoch));
    }

    /** Syncs each file, so that a measurement does not wait for these writes. */
    private static void store(Path file, ByteBuffer content, FileTime time) throws IOException {
        byte[] bytes = new byte[content.position()];
        content.get(0, bytes);
        Files.write(file, bytes, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Files.setLastModifiedTime(file, time);
    }

    /** Returns a log with one transaction, which sets the root. */
    private static ByteBuffer log(long zxid, int version, long millis) {
        ByteBuffer txn = ByteBuffer.allocate(FILE_BYTES_MAX)
                .putLong(1)
                .putInt(version)
                .putLong(zxid)
                .putLong(millis)
                .putInt(SET_DATA);
        txn.put(text("/")).put(text("")).putInt(version);
        return header("ZKLG", 0)
                .putLong(checksum(txn))
                .putInt(txn.position())
                .put(txn.flip())
                .put((byte) 'B');
    }

    private static ByteBuffer snapshot(long zxid, int version) {
        // No sessions, and one ACL with the number 1.
        ByteBuffer file = header("ZKSN", -1).putInt(0).putInt(1).putLong(1);
        file.putInt(1).putInt(ALL_PERMISSIONS).put(text("world")).put(text("anyone"));
        putZnode(file, "", zxid, version);
        for (String path : List.of("/zookeeper", "/zookeeper/config", "/zookeeper/quota")) {
            putZnode(file, path, 0, 0);
        }
        file.put(text("/"));
        return file.putLong(checksum(file)).put(text("/"));
    }

    private static void putZnode(ByteBuffer file, String path, long mzxid, int version) {
        file.put(text(path)).put(text("")).putLong(1);
        file.putLong(0).putLong(mzxid).putLong(0).putLong(0);
        file.putInt(version).putInt(0).putInt(0).putLong(0).putLong(0);
    }

    private static ByteBuffer header(String magic, long databaseId) {
        return ByteBuffer.allocate(FILE_BYTES_MAX)
                .put(StandardCharsets.US_ASCII.encode(magic))
                .putInt(FORMAT_VERSION)
                .putLong(databaseId);
    }

    private static ByteBuffer text(String ascii) {
        return ByteBuffer.allocate(Integer.BYTES + ascii.length())
                .putInt(ascii.length())
                .put(StandardCharsets.US_ASCII.encode(ascii))
                .flip();
    }

    private static long checksum(ByteBuffer written) {
        Adler32 adler = new Adler32();
        adler.update(written.duplicate().flip());
        return adler.getValue();
    }
}
