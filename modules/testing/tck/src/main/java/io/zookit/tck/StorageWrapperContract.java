package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageWrapperProvider;
import org.junit.jupiter.api.Test;

/**
 * Contract test for a {@link StorageWrapperProvider}: the wrapper hides no capability of the wrapped storage, and can
 * be removed again. Also run the other storage contracts with the same fixture.
 */
public abstract class StorageWrapperContract extends StorageContract {
    /** Constructor for subclasses. */
    protected StorageWrapperContract() {}

    @Override
    protected abstract WrappedStorageFixture newStorage() throws Exception;

    private Storage wrapped() {
        return ((WrappedStorageFixture) fixture()).wrapped();
    }

    @Test
    @Remedy("Implement ForwardingStorage, and include the wrapped storage's result if you override this method.")
    void theOptionalMethodsAreForwarded() {
        assertEquals(wrapped().archive().isPresent(), storage().archive().isPresent(), "archive");
        assertEquals(wrapped().inventory().isPresent(), storage().inventory().isPresent(), "inventory");
        assertTrue(storage().paths().containsAll(wrapped().paths()), "paths");
        assertTrue(storage().usableBytes() <= wrapped().usableBytes(), "usableBytes");
    }

    @Test
    @Remedy("Forward every write unchanged. To change the stored bytes, implement StorageCodecProvider.")
    void theDataIsReadableWithoutTheWrapper() {
        LogRecords records = new LogRecords();
        records.write(storage().log(), 1, 10, 100);
        storage().values().put("epoch", new byte[] {7});
        try (SnapshotWriter writer = storage().snapshots().write(10)) {
            WrittenSnapshot.writeRandom(10, 100, writer);
        }
        fixture().crash();
        records.assertIn(wrapped().log());
        assertArrayEquals(new byte[] {7}, wrapped().values().get("epoch"));
        WrittenSnapshot expected = new WrittenSnapshot();
        WrittenSnapshot.writeRandom(10, 100, expected);
        WrittenSnapshot found = new WrittenSnapshot();
        wrapped().snapshots().read(10, found);
        assertEquals(expected.calls(), found.calls());
        assertTrue(storage().snapshots().deleteAfter(5), "deleteAfter is not forwarded");
    }
}
