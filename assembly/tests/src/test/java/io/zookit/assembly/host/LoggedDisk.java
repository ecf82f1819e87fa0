package io.zookit.assembly.host;

import io.zookit.assembly.fixture.ToolRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/**
 * The guest's {@code /dev/ubdb}, whose writes and flushes are logged on {@code /dev/ubdc}. It has two ext4 volumes, so that an fsync on
 * one does not commit the journal of the other, and one block for marks. Use it only inside a {@link Guest}.
 */
final class LoggedDisk {
    static final int BLOCK_BYTES = 4096;
    static final long VOLUME_BYTES = 128L << 20;
    static final long MARK_OFFSET = 2 * VOLUME_BYTES;
    static final long DISK_BYTES = MARK_OFFSET + BLOCK_BYTES;

    /** The part of the log device that each recording gets. */
    static final long LOG_BYTES = 512L << 20;

    private final Path home;
    private final FileChannel device;
    private final ByteBuffer block = ByteBuffer.allocateDirect(2 * BLOCK_BYTES).alignedSlice(BLOCK_BYTES);

    /** Starts the recording with an index, and mounts empty file systems on {@code volume-0} and {@code volume-1} in a directory. */
    LoggedDisk(Path home, int index) throws Exception {
        this.home = home;
        run("""
                index=%d log_sectors=$((%d / 512)) disk_sectors=$((%d / 512)) volume_sectors=$((%d / 512))
                dmsetup create log --table "0 $log_sectors linear /dev/ubdc $((index * log_sectors))"
                dmsetup create logged --table "0 $disk_sectors log-writes /dev/ubdb /dev/mapper/log"
                for n in 0 1; do
                  dmsetup create volume-$n --table "0 $volume_sectors linear /dev/mapper/logged $((n * volume_sectors))"
                  mkfs.ext4 -q -F -b 4096 -N 1024 -J size=4 -E nodiscard,lazy_itable_init=0 /dev/mapper/volume-$n
                  mount --mkdir -t ext4 /dev/mapper/volume-$n volume-$n
                done
                """.formatted(index, LOG_BYTES, DISK_BYTES, VOLUME_BYTES));
        // The compiler warns about any direct reference to this class.
        OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                .getField("DIRECT")
                .get(null);
        device = FileChannel.open(Path.of("/dev/mapper/logged"), StandardOpenOption.WRITE, direct);
    }

    /** Logs the number of writes that clients have seen succeed. A direct write reaches the log without flushing anything. */
    void mark(int acknowledged) throws IOException {
        device.write(block.clear().limit(BLOCK_BYTES).putInt(0, acknowledged), MARK_OFFSET);
    }

    /** Completes the recording. */
    void unmount() throws Exception {
        device.close();
        run("umount volume-0 volume-1; dmsetup remove --retry volume-0 volume-1 logged log");
    }

    private void run(String script) throws Exception {
        ToolRun.of(home, Map.of("DM_DISABLE_UDEV", "1"), List.of("bash", "-ec", script))
                .expect(0);
    }
}
