package io.zookit.tck.internal;

import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;

/** The kinds of damage to one file. The simulator's traces depend on their names and order. */
public enum FileDamage {
    FLIP,
    TRUNCATION,
    ZEROED_BLOCK,
    DELETION,
    OLDER_COPY;

    public static final int BLOCK_BYTES = 512;

    /** Returns the length of the content before any preallocated zeros. It is 0 only for an empty file. */
    public static int usedLength(byte[] content) {
        int used = content.length;
        while (used > 1 && content[used - 1] == 0) {
            used--;
        }
        return used;
    }

    /** Returns the start of the block that contains an offset. */
    public static int blockStart(int offset) {
        return offset / BLOCK_BYTES * BLOCK_BYTES;
    }

    /**
     * Returns a damaged copy of the content, which is empty after a deletion.
     *
     * @param offset the first byte that is flipped, removed or zeroed
     * @param bits the mask for {@link #FLIP}
     * @param older the content for {@link #OLDER_COPY}
     */
    public byte[] applyTo(byte[] content, int offset, int bits, byte[] older) {
        byte[] bytes = content.clone();
        switch (this) {
            case FLIP -> bytes[offset] ^= (byte) bits;
            case TRUNCATION -> bytes = Arrays.copyOf(bytes, offset);
            case ZEROED_BLOCK -> Arrays.fill(bytes, offset, Math.min(bytes.length, offset + BLOCK_BYTES), (byte) 0);
            case DELETION -> bytes = new byte[0];
            case OLDER_COPY -> bytes = older.clone();
        }
        return bytes;
    }

    /** Durably damages a file, with the arguments of {@link #applyTo}. */
    public void apply(SimulatedDisk disk, Path file, int offset, int bits, byte[] older) {
        if (this != DELETION) {
            disk.content(file, applyTo(disk.content(file), offset, bits, older));
            return;
        }
        try {
            disk.delete(file);
            disk.forceDirectory(Objects.requireNonNull(file.getParent()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
