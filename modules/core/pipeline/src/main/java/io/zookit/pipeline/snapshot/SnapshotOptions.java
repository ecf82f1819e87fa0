package io.zookit.pipeline.snapshot;

import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.snapshotting.SnapshotPolicy;

/**
 * The options for taking and retaining snapshots.
 *
 * @param policy determines when a snapshot is due
 * @param retention determines what a purge keeps
 * @param digest whether snapshots include the tree digest
 */
public record SnapshotOptions(SnapshotPolicy policy, RetentionPolicy retention, boolean digest) {}
