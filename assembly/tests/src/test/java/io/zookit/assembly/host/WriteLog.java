package io.zookit.assembly.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Reads the log of Linux's {@code dm-log-writes}, in which each write directly precedes the flush that has made it durable. */
final class WriteLog {
    private static final long MAGIC = 0x6a736677736872L;
    private static final long FLUSH = 1;
    private static final long FORCE_UNIT_ACCESS = 2;
    private static final long DISCARD = 4;

    private WriteLog() {}

    /** At most one block, which the disk writes atomically. */
    record Write(long offset, ByteBuffer data) {}

    /**
     * The moment before a flush.
     *
     * @param durable the writes that have become durable since the previous cut
     * @param cached the writes in the disk's volatile cache
     * @param acknowledged the last {@linkplain LoggedDisk#mark mark}, or -1 before the first
     */
    record Cut(List<Write> durable, List<Write> cached, int acknowledged) {
        /** Returns none, a prefix or any subset of the cached writes. */
        List<Write> survivors(Random random) {
            return switch (random.nextInt(3)) {
                case 0 -> List.of();
                case 1 -> cached.subList(0, random.nextInt(cached.size() + 1));
                default -> cached.stream().filter(write -> random.nextBoolean()).toList();
            };
        }
    }

    /** Returns all cuts of the recording with an index. */
    static List<Cut> read(Path file, int index) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return parse(channel.map(FileChannel.MapMode.READ_ONLY, index * LoggedDisk.LOG_BYTES, LoggedDisk.LOG_BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN));
        }
    }

    /** The header of the log and that of each entry fill one sector. */
    private static List<Cut> parse(ByteBuffer log) {
        assertEquals(MAGIC, log.getLong(), "magic number");
        assertEquals(1, log.getLong(), "version");
        long entries = log.getLong();
        int sectorBytes = log.getInt();

        List<Cut> cuts = new ArrayList<>();
        List<Write> durable = new ArrayList<>();
        List<Write> cached = new ArrayList<>();
        int acknowledged = -1;
        int position = sectorBytes;
        for (long entry = 0; entry < entries; entry++) {
            long offset = log.position(position).getLong() * sectorBytes;
            int length = Math.toIntExact(log.getLong() * sectorBytes);
            long flags = log.getLong();
            assertEquals(0, flags & DISCARD, "discards are not supported");
            ByteBuffer data = log.slice(position + sectorBytes, length);
            position += sectorBytes + length;

            if ((flags & FLUSH) != 0) {
                cuts.add(new Cut(durable, List.copyOf(cached), acknowledged));
                durable = cached;
                cached = new ArrayList<>();
            }
            if (offset == LoggedDisk.MARK_OFFSET) {
                acknowledged = data.getInt();
                continue;
            }
            List<Write> target = (flags & FORCE_UNIT_ACCESS) != 0 ? durable : cached;
            for (int at = 0; at < length; at += LoggedDisk.BLOCK_BYTES) {
                target.add(new Write(offset + at, data.slice(at, Math.min(LoggedDisk.BLOCK_BYTES, length - at))));
            }
        }
        return cuts;
    }
}
