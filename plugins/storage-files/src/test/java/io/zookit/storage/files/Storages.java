package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.RealDisk;
import io.zookit.disk.internal.LogOptions;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Creates storages on a simulated disk. */
final class Storages {
    static final Path DATA = Path.of("/data");
    static final Path LOG = Path.of("/log");
    static final LogOptions OPTIONS = new LogOptions(8 * 1024, Long.MAX_VALUE, true, 1_000);

    private Storages() {}

    /** A storage that is not open yet. */
    static FilesStorage on(DiskCalls disk) {
        return new FilesStorage(disk, DATA, LOG, OPTIONS, "", ServerClock.system());
    }

    static FilesStorage openOn(DiskCalls disk) {
        FilesStorage storage = on(disk);
        storage.open();
        return storage;
    }

    /** Returns an unopened storage in a real directory, with the given snapshot compression. */
    static Storage inDirectory(Path directory, String packing) {
        LogOptions options = new LogOptions(64 * 1024, Long.MAX_VALUE, true, 10_000);
        return new FilesStorage(new RealDisk(false), directory, directory, options, packing, ServerClock.system());
    }

    /** The path of a log file on the simulated disk. */
    static Path logFile(long zxid) {
        return LOG.resolve(FilesStorage.DIRECTORY).resolve(FileNames.of(ZxidFiles.LOG, zxid));
    }

    static Path snapshotFile(long zxid) {
        return DATA.resolve(FilesStorage.DIRECTORY).resolve(FileNames.of(ZxidFiles.SNAPSHOT, zxid));
    }

    static void putEntry(ByteBuffer into, byte[] record) {
        LogFormat.putEntry(into, record, 0, record.length);
    }
}
