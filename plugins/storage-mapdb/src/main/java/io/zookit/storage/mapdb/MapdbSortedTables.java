package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SortedTables;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.zip.CRC32C;
import org.mapdb.Serializer;
import org.mapdb.SortedTableMap;

/**
 * Reads and writes files that contain MapDB sorted tables. MapDB has no checksums, so each file ends with the CRC32C of
 * its pages as an eight-byte number.
 */
final class MapdbSortedTables implements SortedTables {
    /** The page size. A page must be able to hold a table node whose keys and values all have the maximum size. */
    private static final int PAGE_BYTES = 128 * 1024;

    private static final int NODE_ENTRIES = 16;

    private record Verified(Path file, long checksum) {}

    private final DiskCalls disk;

    /**
     * The files whose checksum has been verified. An instance serves one query, which opens each table several times
     * but needs to verify it only once.
     */
    private final Set<Verified> verified = ConcurrentHashMap.newKeySet();

    MapdbSortedTables(DiskCalls disk) {
        this.disk = disk;
    }

    @Override
    public Writer create(Path file) {
        DiskVolume volume = DiskVolume.open(disk, file, DiskCalls.Access.CREATE);
        SortedTableMap.Sink<String, byte[]> sink = SortedTableMap.create(
                        volume, Serializer.STRING, Serializer.BYTE_ARRAY)
                .pageSize(PAGE_BYTES)
                .nodeSize(NODE_ENTRIES)
                .createFromSink();
        return new Writer() {
            @Override
            public void put(String key, byte[] value) {
                sink.put(key, value);
            }

            @Override
            public void finish() {
                sink.create();
                long length = volume.length();
                volume.putLong(length, checksum(volume, length));
            }

            @Override
            public void close() {
                volume.close();
            }
        };
    }

    @Override
    public Reader open(Path file) {
        DiskVolume volume = DiskVolume.open(disk, file, DiskCalls.Access.READ);
        try {
            long length = volume.length() - Long.BYTES;
            if (length <= 0 || !isValid(volume, length)) {
                throw new CorruptStorageException(file + " fails its checksum");
            }
            return new Table(volume, SortedTableMap.open(volume, Serializer.STRING, Serializer.BYTE_ARRAY));
        } catch (RuntimeException failure) {
            volume.close();
            throw failure;
        }
    }

    private boolean isValid(DiskVolume volume, long length) {
        Verified expected = new Verified(volume.path(), volume.getLong(length));
        if (!verified.contains(expected) && expected.checksum() != checksum(volume, length)) {
            return false;
        }
        verified.add(expected);
        return true;
    }

    private static long checksum(DiskVolume volume, long length) {
        CRC32C crc = new CRC32C();
        byte[] page = new byte[PAGE_BYTES];
        for (long offset = 0; offset < length; offset += page.length) {
            int count = (int) Math.min(page.length, length - offset);
            volume.getData(offset, page, 0, count);
            crc.update(page, 0, count);
        }
        return crc.getValue();
    }

    private record Table(DiskVolume volume, SortedTableMap<String, byte[]> map) implements Reader {
        @Override
        public void scan(String from, BiPredicate<String, byte[]> visitor) {
            Iterator<Map.Entry<String, byte[]>> entries = map.entryIterator(from, true, null, false);
            boolean more = true;
            while (more && entries.hasNext()) {
                Map.Entry<String, byte[]> entry = entries.next();
                more = visitor.test(entry.getKey(), entry.getValue());
            }
        }

        @Override
        public void close() {
            volume.close();
        }
    }
}
