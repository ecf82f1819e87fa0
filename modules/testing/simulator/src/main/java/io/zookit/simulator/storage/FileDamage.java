package io.zookit.simulator.storage;

import io.zookit.simulator.world.RandomStream;
import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;

/** The kinds of damage to one file. Offsets lie before any preallocated zeros. */
public enum FileDamage {
    FLIP,
    TRUNCATION,
    ZEROED_BLOCK,
    DELETION,
    OLDER_COPY;

    private static final int BLOCK_BYTES = 512;

    /**
     * Durably damages a file that is not empty.
     *
     * @param older an earlier content of the file
     */
    public void apply(SimulatedDisk disk, Path file, byte[] older, RandomStream random) {
        byte[] bytes = disk.content(file).clone();
        int used = bytes.length;
        while (used > 1 && bytes[used - 1] == 0) {
            used--;
        }
        int offset = random.below(used);
        int block = offset / BLOCK_BYTES * BLOCK_BYTES;
        switch (this) {
            case FLIP -> bytes[offset] ^= (byte) (1 << random.below(Byte.SIZE));
            case TRUNCATION -> bytes = Arrays.copyOf(bytes, offset);
            case ZEROED_BLOCK -> Arrays.fill(bytes, block, Math.min(bytes.length, block + BLOCK_BYTES), (byte) 0);
            case OLDER_COPY -> bytes = older.clone();
            case DELETION -> {
                delete(disk, file);
                return;
            }
        }
        disk.content(file, bytes);
    }

    private static void delete(SimulatedDisk disk, Path file) {
        try {
            disk.delete(file);
            disk.forceDirectory(Objects.requireNonNull(file.getParent()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
