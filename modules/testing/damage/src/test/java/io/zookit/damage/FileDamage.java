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
    OLDER_COPY;

    private static final int BLOCK_BYTES = 512;

    /** @param older an earlier content of the file */
    void apply(Path file, byte[] older) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int used = bytes.length;
        while (used > 1 && bytes[used - 1] == 0) {
            used--;
        }
        int block = used / 2 / BLOCK_BYTES * BLOCK_BYTES;
        switch (this) {
            case FLIP_AT_START -> bytes[0] ^= 1;
            case FLIP_IN_MIDDLE -> bytes[used / 2] ^= 2;
            case FLIP_AT_END -> bytes[used - 1] ^= (byte) 0x80;
            case TRUNCATION -> bytes = Arrays.copyOf(bytes, used / 2);
            case ZEROED_BLOCK -> Arrays.fill(bytes, block, Math.min(bytes.length, block + BLOCK_BYTES), (byte) 0);
            case OLDER_COPY -> bytes = older;
            case DELETION -> {
                Files.delete(file);
                return;
            }
        }
        Files.write(file, bytes);
    }
}
