package io.zookit.storage.encrypted;

import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.internal.FileDamage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One damage at one offset. The older copy of a file consists of zeros. */
record SweptDamage(FileDamage kind, int offset, int bits) {
    private static final int DENSE_BYTES = 72;
    private static final int PLACES = 23;

    SweptDamage(FileDamage kind, int offset) {
        this(kind, offset, 1);
    }

    /** Damages each of the first bytes, the last one that is used, and evenly spaced ones between them. */
    static List<SweptDamage> all(byte[] content) {
        int used = FileDamage.usedLength(content);
        List<SweptDamage> all = new ArrayList<>(
                List.of(new SweptDamage(FileDamage.DELETION, 0), new SweptDamage(FileDamage.OLDER_COPY, 0)));
        for (int at = 0; at < used; at++) {
            boolean spaced = at % (used / PLACES + 1) == 0 || at == used - 1;
            if (spaced || at < DENSE_BYTES) {
                all.add(new SweptDamage(FileDamage.FLIP, at, 0x40));
            }
            if (spaced || at == 16 || at == 64) {
                for (FileDamage kind : List.of(FileDamage.FLIP, FileDamage.TRUNCATION, FileDamage.ZEROED_BLOCK)) {
                    all.add(new SweptDamage(kind, at));
                }
            }
        }
        return all;
    }

    void apply(SimulatedDisk disk, Path file) {
        kind.apply(disk, file, offset, bits, new byte[disk.content(file).length]);
    }
}
