package io.zookit.storage.mapdb;

import org.junit.jupiter.api.Tag;

/** Corruption of a snapshot in format 2. */
@Tag("slow")
final class BlockSnapshotDamageTest extends SnapshotDamageTest {
    @Override
    SnapshotFormat format() {
        return SnapshotFormat.BLOCKS;
    }
}
