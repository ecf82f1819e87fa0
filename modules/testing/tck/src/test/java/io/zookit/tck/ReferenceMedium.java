package io.zookit.tck;

import io.zookit.spi.storage.StorageException;

/** The medium of an {@link ReferenceStorage}. It can fail all writes, or report forces that it has not performed. */
final class ReferenceMedium {
    private final boolean lying;
    private volatile boolean failing;

    ReferenceMedium(boolean lying) {
        this.lying = lying;
    }

    boolean isLying() {
        return lying;
    }

    void fail() {
        failing = true;
    }

    void heal() {
        failing = false;
    }

    void requireWritable() {
        if (failing) {
            throw new StorageException("nothing can be written", null);
        }
    }
}
