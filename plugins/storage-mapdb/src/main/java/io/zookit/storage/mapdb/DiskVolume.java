package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Iterator;
import org.mapdb.DataInput2;
import org.mapdb.Serializer;
import org.mapdb.SortedTableMap;
import org.mapdb.volume.Volume;

/**
 * A MapDB volume backed by one file of {@link DiskCalls}.
 *
 * <p>Unlike the volumes of MapDB 3.1.0, it syncs without the modification time ({@code force(false)}) and never maps
 * memory, because a full disk must raise an exception rather than a signal. Every failure is a {@link StorageException}
 * that names the file. Operations that neither the log nor a sorted table needs are unsupported.
 */
final class DiskVolume extends Volume {
    /** The largest write of zeros. Its system call overhead is negligible, and it takes about as long as an fsync. */
    static final int ZERO_CHUNK_BYTES = 256 * 1024;

    /** Less padding than this is written like data. */
    private static final int HOLE_BYTES_MIN = 16 * 1024;

    private final DiskFile file;
    private Path path;
    private long knownLength;
    /** While set, reads beyond the second page are redirected to that page; see {@link #snapshotValues}. */
    private boolean repeatsSecondPage;

    private boolean skipsPadding;

    private ByteBuffer tableNode = ByteBuffer.allocate(0);
    private ByteBuffer zeros = ByteBuffer.allocate(0);

    private DiskVolume(Path path, DiskFile file) {
        this.path = path;
        this.file = file;
    }

    /**
     * Opens a file as a volume.
     *
     * @throws StorageException if the file cannot be opened
     */
    static DiskVolume open(DiskCalls disk, Path path, DiskCalls.Access access) {
        try {
            return new DiskVolume(path, disk.open(path, access));
        } catch (IOException e) {
            throw DiskFailure.ofRead("open", path, e);
        }
    }

    Path path() {
        return path;
    }

    /** Records the file's new name for error messages. */
    void renamedTo(Path name) {
        path = name;
    }

    /**
     * Returns the values of a snapshot's table, and reads the file in one pass. To open a table, MapDB reads the first key of every page,
     * which is a disk seek each and cannot be aborted. Only lookups use those keys, so it gets the second page in place of all later ones.
     */
    Iterator<byte[]> snapshotValues() {
        repeatsSecondPage = true;
        SortedTableMap<Long, byte[]> table = SortedTableMap.open(this, Serializer.LONG, new BlockSerializer());
        repeatsSecondPage = false;
        return table.valueIterator();
    }

    @Override
    public void ensureAvailable(long offset) {
        // Writes extend the file, so there is nothing to reserve.
    }

    @Override
    public void truncate(long length) {
        try {
            file.truncate(length);
        } catch (IOException e) {
            throw DiskFailure.of("truncate to " + length + " bytes", path, e);
        }
    }

    @Override
    public void putLong(long offset, long value) {
        putData(offset, ByteBuffer.allocate(Long.BYTES).putLong(0, value));
    }

    @Override
    public void putInt(long offset, int value) {
        putData(offset, ByteBuffer.allocate(Integer.BYTES).putInt(0, value));
    }

    @Override
    public void putByte(long offset, byte value) {
        putData(offset, ByteBuffer.allocate(1).put(0, value));
    }

    @Override
    public void putData(long offset, byte[] source, int sourceOffset, int length) {
        int used = length;
        while (skipsPadding && used > 0 && source[sourceOffset + used - 1] == 0) {
            used--;
        }
        if (length - used >= HOLE_BYTES_MIN && offset + used >= length()) {
            putData(offset, ByteBuffer.wrap(source, sourceOffset, used));
            putByte(offset + length - 1, (byte) 0);
        } else {
            putData(offset, ByteBuffer.wrap(source, sourceOffset, length));
        }
    }

    /** Leaves a hole in place of the zeros that fill the next pages of a table, so that a small table needs little disk space. */
    void skipPadding() {
        skipsPadding = true;
    }

    @Override
    public void putData(long offset, ByteBuffer source) {
        int length = source.remaining();
        try {
            file.write(source, offset);
        } catch (IOException e) {
            throw DiskFailure.of("write " + length + " bytes at offset " + offset + " of", path, e);
        }
    }

    @Override
    public long getLong(long offset) {
        return read(offset, Long.BYTES).getLong(0);
    }

    @Override
    public int getInt(long offset) {
        return read(offset, Integer.BYTES).getInt(0);
    }

    @Override
    public byte getByte(long offset) {
        return read(offset, 1).get(0);
    }

    /** Returns a view of a reused buffer, valid until the next call. MapDB decodes each table node immediately. */
    @Override
    public DataInput2 getDataInput(long offset, int length) {
        // A corrupt table can request any length; a valid one never requests more than a page.
        if (length > SnapshotLayout.PAGE_BYTES) {
            throw new StorageException("the table in " + path + " requests " + length + " bytes at once", null);
        }
        requireRange(offset, length);
        if (tableNode.capacity() < length) {
            // A direct buffer saves a copy of the large nodes of a snapshot.
            tableNode = length > SnapshotLayout.BLOCK_BYTES_MAX
                    ? ByteBuffer.allocateDirect(SnapshotLayout.PAGE_BYTES)
                    : ByteBuffer.allocate(length);
        }
        readInto(offset, tableNode.clear().limit(length));
        return new DataInput2.ByteBuffer(tableNode.flip(), 0);
    }

    @Override
    public void getData(long offset, byte[] target, int targetOffset, int length) {
        readInto(offset, ByteBuffer.wrap(target, targetOffset, length));
    }

    private void requireRange(long offset, int length) {
        if (offset > knownLength - length) {
            knownLength = length();
        }
        if (length < 0 || offset < 0 || offset > knownLength - length) {
            throw new StorageException(path + " ends before offset " + (offset + length), null);
        }
    }

    private ByteBuffer read(long offset, int length) {
        requireRange(offset, length);
        ByteBuffer buffer = ByteBuffer.allocate(length);
        readInto(offset, buffer);
        return buffer;
    }

    /** Fills a buffer up to its limit. */
    void readInto(long offset, ByteBuffer buffer) {
        int length = buffer.remaining();
        int count;
        try {
            long inSecondPage = SnapshotLayout.PAGE_BYTES + offset % SnapshotLayout.PAGE_BYTES;
            count = file.read(buffer, repeatsSecondPage ? Math.min(offset, inSecondPage) : offset);
        } catch (IOException e) {
            throw DiskFailure.ofRead("read " + length + " bytes at offset " + offset + " of", path, e);
        }
        if (count < length) {
            throw new CorruptStorageException(path + " ends at offset " + (offset + count) + ", expected more", null);
        }
    }

    @Override
    public void sync() {
        try {
            file.force();
        } catch (IOException e) {
            throw DiskFailure.of("force", path, e);
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            try {
                file.close();
            } catch (IOException e) {
                throw DiskFailure.of("close", path, e);
            }
        }
    }

    @Override
    public int sliceSize() {
        return -1;
    }

    @Override
    public boolean isSliced() {
        return false;
    }

    @Override
    public long length() {
        try {
            return file.length();
        } catch (IOException e) {
            throw DiskFailure.ofRead("get the length of", path, e);
        }
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public File getFile() {
        return path.toFile();
    }

    @Override
    public boolean getFileLocked() {
        return true;
    }

    @Override
    public void clear(long startOffset, long endOffset) {
        for (long offset = startOffset; offset < endOffset; offset += ZERO_CHUNK_BYTES) {
            int length = (int) Math.min(ZERO_CHUNK_BYTES, endOffset - offset);
            if (zeros.capacity() < length) {
                zeros = DiskBlocks.allocate(length);
            }
            putData(offset, zeros.slice(0, length));
        }
    }

    @Override
    public void deleteFile() {
        throw new UnsupportedOperationException("a volume cannot delete its file");
    }
}
