package io.zookit.storage.mapdb;

/** Corruption of a snapshot in format 2. */
final class BlockSnapshotDamageTest extends SnapshotDamageTest {
    @Override
    boolean usesBlocks() {
        return true;
    }
}
