package io.zookit.export;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The content of a file, which can be read repeatedly and at any position. */
@FunctionalInterface
public interface ByteSource {
    /** Reads like {@link java.nio.channels.FileChannel#read(ByteBuffer, long)}. */
    int read(ByteBuffer target, long position) throws IOException;

    /** Returns a source that reads the array without copying it. */
    static ByteSource of(byte[] content) {
        return (target, position) -> {
            if (position >= content.length) {
                return -1;
            }
            int length = Math.min(target.remaining(), content.length - (int) position);
            target.put(content, (int) position, length);
            return length;
        };
    }
}
