package io.zookit.tck;

import static org.junit.jupiter.api.Assumptions.abort;

import io.zookit.spi.storage.Storage;
import java.util.EnumSet;
import java.util.Set;

/** One server's storage and its underlying medium, controlled by a contract test. Used by a single thread. */
public interface StorageFixture extends AutoCloseable {
    /** Returns the faults that this fixture can inject; all of them by default. */
    default Set<StorageCapability> capabilities() {
        return EnumSet.allOf(StorageCapability.class);
    }

    /** Returns the currently open storage, which is initially empty. */
    Storage storage();

    /**
     * Closes the storage cleanly and reopens it.
     *
     * @return the new {@link #storage}
     */
    Storage reopen();

    /**
     * Simulates power loss and reopens the storage. Synced data survives, with an arbitrary part of the unsynced data.
     * Also ends the failure caused by {@link #failWrites}.
     *
     * @return the new {@link #storage}
     */
    default Storage crash() {
        throw new UnsupportedOperationException("capability CRASH");
    }

    /** Makes all further writes and forces fail. */
    default void failWrites() {
        throw new UnsupportedOperationException("capability FAIL_WRITES");
    }

    /**
     * Ends the failure caused by {@link #failWrites}, without reopening the storage. By default, the calling test is
     * skipped.
     */
    default void resumeWrites() {
        abort("the fixture does not implement resumeWrites");
    }

    /**
     * Corrupts one stored byte, bypassing the storage.
     *
     * @param content a byte sequence that was stored exactly once; its middle byte is changed
     */
    default void damage(byte[] content) {
        throw new UnsupportedOperationException("capability DAMAGE");
    }

    /** Closes the storage if it is open, and deletes its data. */
    @Override
    void close();
}
