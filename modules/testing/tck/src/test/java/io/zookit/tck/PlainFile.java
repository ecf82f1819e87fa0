package io.zookit.tck;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A file that is written and forced through one of Java's file APIs. */
interface PlainFile extends AutoCloseable {
    int MAPPED_BYTES = 1 << 20;

    /** Writes at an offset. The write is durable if the chosen method forces it. */
    void write(byte[] bytes, int offset) throws IOException;

    @Override
    void close() throws IOException;

    /** Opens a file for writing. */
    static PlainFile open(Path path, String way) throws IOException {
        RandomAccessFile file = new RandomAccessFile(path.toFile(), way.equals("through") ? "rwd" : "rw");
        FileChannel channel = file.getChannel();
        MappedByteBuffer mapped =
                way.equals("mapped") ? channel.map(FileChannel.MapMode.READ_WRITE, 0, MAPPED_BYTES) : null;
        return new PlainFile() {
            @Override
            public void write(byte[] bytes, int offset) throws IOException {
                if (way.equals("buffered")) {
                    return;
                }
                if (mapped != null) {
                    mapped.put(offset, bytes);
                    mapped.force(offset, bytes.length);
                    return;
                }
                channel.write(ByteBuffer.wrap(bytes), offset);
                switch (way) {
                    case "channel" -> channel.force(false);
                    case "descriptor" -> file.getFD().sync();
                    default -> {}
                }
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }
}
