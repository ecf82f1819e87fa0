package io.zookit.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tolerates volumes that cannot sync a directory or do not report their size, such as the shared folders of virtual
 * machines and some FUSE and SMB mounts. Warns once about each risk. Thread-safe.
 */
final class VolumeQuirks {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeQuirks.class);

    private final AtomicBoolean warnedAboutSync = new AtomicBoolean();
    private final AtomicBoolean warnedAboutSize = new AtomicBoolean();

    void directorySyncUnsupported(Path directory, IOException failure) {
        if (!warnedAboutSync.getAndSet(true)) {
            LOG.warn(
                    "The volume of {} cannot sync a directory ({}), so a power failure may lose new files and the"
                            + " acknowledged writes in them. Use another volume in production",
                    directory,
                    failure.getMessage());
        }
    }

    /** Returns the free space of a volume, or {@link Long#MAX_VALUE} if it reports no size. */
    long usableBytes(Path directory, long usableBytes, long totalBytes) {
        if (usableBytes > 0 || totalBytes > 0) {
            return usableBytes;
        }
        if (!warnedAboutSize.getAndSet(true)) {
            LOG.warn(
                    "The volume of {} reports a size of 0, so the server cannot refuse writes before it is full."
                            + " Monitor its free space in another way",
                    directory);
        }
        return Long.MAX_VALUE;
    }
}
