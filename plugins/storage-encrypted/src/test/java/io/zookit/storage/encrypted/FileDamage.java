package io.zookit.storage.encrypted;

import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** One way to damage a file. A change that returns null deletes the file. */
record FileDamage(String name, UnaryOperator<byte[]> change) {
    private static final int DENSE_BYTES = 72;
    private static final int PLACES = 23;

    /** Damages each of the first bytes, the last one that is used, and evenly spaced ones between them. */
    static List<FileDamage> all(byte[] content) {
        int used = content.length;
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        List<FileDamage> all =
                new ArrayList<>(List.of(new FileDamage("deleted", bytes -> null), zeroed(0, content.length)));
        for (int at = 0; at < used; at++) {
            boolean spaced = at % (used / PLACES + 1) == 0 || at == used - 1;
            if (spaced || at < DENSE_BYTES) {
                all.add(flipped(at, 0x40));
            }
            if (spaced || at == 16 || at == 64) {
                all.addAll(List.of(flipped(at, 1), truncated(at), zeroed(at, 512)));
            }
        }
        return all;
    }

    static FileDamage flipped(int at, int bit) {
        return new FileDamage("bit " + bit + " flipped at " + at, bytes -> {
            bytes[at] ^= (byte) bit;
            return bytes;
        });
    }

    static FileDamage truncated(int length) {
        return new FileDamage("truncated to " + length, bytes -> Arrays.copyOf(bytes, length));
    }

    static FileDamage zeroed(int at, int count) {
        return new FileDamage(count + " zeros at " + at, bytes -> {
            Arrays.fill(bytes, at, Math.min(bytes.length, at + count), (byte) 0);
            return bytes;
        });
    }

    void apply(SimulatedDisk disk, Path file) throws IOException {
        byte[] changed = change.apply(disk.content(file));
        if (changed == null) {
            disk.delete(file);
        } else {
            disk.content(file, changed);
        }
    }
}
