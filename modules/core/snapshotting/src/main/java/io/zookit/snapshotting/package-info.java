/** Writes snapshots, recovers the state from a storage, and purges old snapshots and logs. */
@NullMarked
package io.zookit.snapshotting;

import org.jspecify.annotations.NullMarked;
