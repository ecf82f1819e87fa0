package io.zookit.storage.mapdb;

import org.junit.jupiter.api.Tag;

/** Corruption of a snapshot in format 3. */
@Tag("slow")
final class TableSnapshotDamageTest extends SnapshotDamageTest {
    @Override
    boolean writesBlocks() {
        return true;
    }
}
