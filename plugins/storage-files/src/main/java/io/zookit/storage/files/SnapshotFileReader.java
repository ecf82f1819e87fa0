package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.snapshotformat.SnapshotFormatException;
import io.zookit.snapshotformat.SnapshotInput;
import io.zookit.snapshotformat.SnapshotReader;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.zip.ZipException;

/**
 * Reads one snapshot file. ZooKeeper's format has its checksums at the end, so a sink receives unverified content. The
 * whole file is verified first wherever corrupt content could otherwise exhaust the heap or appear as a bug.
 */
final class SnapshotFileReader {
    private final DiskCalls disk;
    private final Path path;
    private final long zxid;
    private boolean verified;

    SnapshotFileReader(DiskCalls disk, Path path, long zxid) {
        this.disk = disk;
        this.path = path;
        this.zxid = zxid;
    }

    /** @throws CorruptStorageException if the file is damaged */
    void read(SnapshotSink sink) {
        try {
            read(sink, () -> {
                verify();
                return true;
            });
        } catch (CancellationException aborted) {
            throw aborted;
        } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException rejected) {
            verify();
            throw rejected;
        }
    }

    private void read(SnapshotSink sink, BooleanSupplier keepsLongValue) {
        SnapshotInput in = null;
        try (DiskFile file = disk.open(path, DiskCalls.Access.READ)) {
            in = new SnapshotInput(SnapshotCompression.decompress(path.toString(), DiskStreams.input(file)));
            in.beforeLongValue(keepsLongValue);
            new SnapshotReader(in, zxid, sink).read();
        } catch (SnapshotFormatException | EOFException | ZipException e) {
            String place = in == null ? "its beginning" : "offset " + in.offset();
            throw new CorruptStorageException(path + " is corrupt at " + place + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
    }

    private void verify() {
        if (!verified) {
            read(SnapshotSink.discarding(() -> {}), () -> false);
            verified = true;
        }
    }
}
