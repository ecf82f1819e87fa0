package io.zookit.damage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** What can happen to a file. Offsets refer to the part before any preallocated zeros. */
enum FileDamage {
    FLIP_AT_START,
    FLIP_IN_MIDDLE,
    FLIP_AT_END,
    TRUNCATION,
    ZEROED_BLOCK,
    DELETION,
    OLDER_COPY,
    BAD_BLOCK_AT_START,
    BAD_BLOCK_IN_MIDDLE;

    private static final int BLOCK_BYTES = 512;

    /** Returns whether the bytes stay intact, so that the damage ends with {@link FailingDisk#recover}. */
    boolean isReadError() {
        return this == BAD_BLOCK_AT_START || this == BAD_BLOCK_IN_MIDDLE;
    }

    static int usedLength(byte[] bytes) {
        int used = bytes.length;
        while (used > 1 && bytes[used - 1] == 0) {
            used--;
        }
        return used;
    }

    /** @param older an earlier content of the file */
    void apply(Server server, String name, byte[] older) throws IOException {
        Path file = server.dataDir.resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        int used = usedLength(bytes);
        int block = used / 2 / BLOCK_BYTES * BLOCK_BYTES;
        switch (this) {
            case FLIP_AT_START -> bytes[0] ^= 1;
            case FLIP_IN_MIDDLE -> bytes[used / 2] ^= 2;
            case FLIP_AT_END -> bytes[used - 1] ^= (byte) 0x80;
            case TRUNCATION -> bytes = Arrays.copyOf(bytes, used / 2);
            case ZEROED_BLOCK -> Arrays.fill(bytes, block, Math.min(bytes.length, block + BLOCK_BYTES), (byte) 0);
            case OLDER_COPY -> bytes = older;
            case BAD_BLOCK_AT_START, BAD_BLOCK_IN_MIDDLE -> {
                server.disk.failReads(file, this == BAD_BLOCK_AT_START ? 0 : block);
                return;
            }
            case DELETION -> {
                Files.delete(file);
                return;
            }
        }
        Files.write(file, bytes);
    }
}
