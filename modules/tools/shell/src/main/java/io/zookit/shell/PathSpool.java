package io.zookit.shell;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.zookit.subtree.PathStack;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A stack of paths that continues in a temporary file when it exceeds a memory limit. It is filled first, and then emptied in chunks. */
final class PathSpool implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;

    private final Deque<byte[]> chunksInMemory = new ArrayDeque<>();
    /** The lengths of the later chunks, which end at the position of the file. */
    private final Deque<Integer> chunksInFile = new ArrayDeque<>();
    /** The latest paths. Each is the length of the prefix that it shares with its predecessor, and the rest. */
    private final JuteWriter chunk = new JuteWriter(64);

    private long freeBytes;
    private @Nullable FileChannel file;
    private String previous = "";
    private int size;

    PathSpool(long memoryBytes) {
        freeBytes = memoryBytes;
    }

    void push(String path) throws IOException {
        // A chunk starts with a whole path, which must not be most of it in a deep tree.
        if (chunk.size() >= CHUNK_BYTES + 4L * path.length()) {
            store(chunk.toByteArray());
            chunk.clear();
            previous = "";
        }
        int common = 0;
        while (common < Math.min(previous.length(), path.length()) && previous.charAt(common) == path.charAt(common)) {
            common++;
        }
        chunk.writeInt(common);
        chunk.writeString(path.substring(common));
        previous = path;
        size++;
    }

    private void store(byte[] bytes) throws IOException {
        freeBytes -= bytes.length;
        if (freeBytes >= 0) {
            chunksInMemory.push(bytes);
            return;
        }
        if (file == null) {
            // Only the owner can read the file. On Unix it is unlinked at once, so a killed shell leaves nothing
            // behind.
            file = FileChannel.open(Files.createTempFile("zkcli-", ".paths"), READ, WRITE, DELETE_ON_CLOSE);
        }
        Channels.newOutputStream(file).write(bytes);
        chunksInFile.push(bytes.length);
    }

    /** Removes the latest paths. The spool must not be empty. */
    PathStack popChunk() throws IOException {
        byte[] bytes = chunk.toByteArray();
        chunk.clear();
        if (bytes.length == 0 && file != null && !chunksInFile.isEmpty()) {
            int length = chunksInFile.pop();
            long start = file.position() - length;
            bytes = Channels.newInputStream(file.position(start)).readNBytes(length);
            file.position(start);
        } else if (bytes.length == 0) {
            bytes = chunksInMemory.pop();
        }
        PathStack paths = new PathStack();
        String path = "";
        for (JuteReader reader = JuteReader.of(bytes); reader.remaining() > 0; size--) {
            path = path.substring(0, reader.readInt()) + reader.readRequiredString();
            paths.push(path);
        }
        return paths;
    }

    int size() {
        return size;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
