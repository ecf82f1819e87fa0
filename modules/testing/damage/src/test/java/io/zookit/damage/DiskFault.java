package io.zookit.damage;

import io.zookit.tck.internal.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What can happen to a file. Offsets refer to the part before any preallocated zeros. */
enum DiskFault {
    FLIP_AT_START,
    FLIP_IN_MIDDLE,
    FLIP_AT_END,
    TRUNCATION,
    ZEROED_BLOCK,
    DELETION,
    OLDER_COPY,
    BAD_BLOCK_AT_START,
    BAD_BLOCK_IN_MIDDLE;

    /** Returns whether the bytes stay intact, so that the damage ends with {@link FailingDisk#recover}. */
    boolean isReadError() {
        return this == BAD_BLOCK_AT_START || this == BAD_BLOCK_IN_MIDDLE;
    }

    /** @param older an earlier content of the file */
    void apply(Server server, String name, byte[] older) throws IOException {
        Path file = server.dataDir.resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        int used = FileDamage.usedLength(bytes);
        int block = FileDamage.blockStart(used / 2);
        switch (this) {
            case FLIP_AT_START -> Files.write(file, FileDamage.FLIP.applyTo(bytes, 0, 1, older));
            case FLIP_IN_MIDDLE -> Files.write(file, FileDamage.FLIP.applyTo(bytes, used / 2, 2, older));
            case FLIP_AT_END -> Files.write(file, FileDamage.FLIP.applyTo(bytes, used - 1, 0x80, older));
            case TRUNCATION -> Files.write(file, FileDamage.TRUNCATION.applyTo(bytes, used / 2, 0, older));
            case ZEROED_BLOCK -> Files.write(file, FileDamage.ZEROED_BLOCK.applyTo(bytes, block, 0, older));
            case OLDER_COPY -> Files.write(file, older);
            case DELETION -> Files.delete(file);
            case BAD_BLOCK_AT_START -> server.disk.failReads(file, 0);
            case BAD_BLOCK_IN_MIDDLE -> server.disk.failReads(file, block);
        }
    }
}
