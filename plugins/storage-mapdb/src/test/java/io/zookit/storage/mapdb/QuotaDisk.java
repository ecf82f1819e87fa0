package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Limits the length of the log segments on a disk, without changing the free space that the disk reports. */
final class QuotaDisk {
    private final DiskCalls disk;
    private final boolean losesCache;
    private long fileBytesMax = Long.MAX_VALUE;
    private int refusals;

    /** @param losesCache whether a refused write discards all unsynced writes of its file, as NFS can */
    QuotaDisk(DiskCalls disk, boolean losesCache) {
        this.disk = disk;
        this.losesCache = losesCache;
    }

    void fileBytesMax(long bytes) {
        fileBytesMax = bytes;
    }

    int refusals() {
        return refusals;
    }

    DiskCalls calls() {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                Object result = method.invoke(disk, arguments);
                boolean isSegment = method.getName().equals("open") && arguments[1] == DiskCalls.Access.CREATE_BLOCKS;
                return isSegment ? new LimitedFile((DiskFile) result) : result;
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        };
        return (DiskCalls)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DiskCalls.class}, handler);
    }

    private record Write(ByteBuffer bytes, long offset) {}

    private final class LimitedFile implements DiskFile {
        private final DiskFile file;
        private final List<Write> cache = new ArrayList<>();

        LimitedFile(DiskFile file) {
            this.file = file;
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            long limit = fileBytesMax - DiskBlocks.within(fileBytesMax);
            int fitting = (int) Math.max(Math.min(from.remaining(), limit - offset), 0);
            if (fitting > 0) {
                cache.add(new Write(
                        DiskBlocks.allocate(fitting).limit(fitting).put(0, from, from.position(), fitting), offset));
            }
            if (fitting < from.remaining()) {
                refusals++;
                if (losesCache) {
                    cache.clear();
                }
                flush();
                throw new IOException("Disk quota exceeded");
            }
            from.position(from.limit());
        }

        private void flush() throws IOException {
            for (Write write : cache) {
                file.write(write.bytes(), write.offset());
            }
            cache.clear();
        }

        @Override
        public int read(ByteBuffer into, long offset) throws IOException {
            flush();
            return file.read(into, offset);
        }

        @Override
        public void force() throws IOException {
            flush();
            file.force();
        }

        @Override
        public void truncate(long length) throws IOException {
            flush();
            file.truncate(length);
        }

        @Override
        public long length() throws IOException {
            flush();
            return file.length();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
