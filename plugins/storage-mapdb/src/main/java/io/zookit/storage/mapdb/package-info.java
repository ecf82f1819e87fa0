/**
 * File storage based on MapDB volumes and sorted tables. This package implements its own framing, checksums and
 * recovery.
 *
 * <pre>
 *   MapdbStorage ── SegmentedLog ── LogRecovery, SegmentTail, Preallocator   log.&lt;zxid&gt;
 *        │               └──────── SegmentedLogReader
 *        ├───────── SnapshotFiles ─ SnapshotFileWriter, SnapshotFileReader snapshot.&lt;zxid&gt;
 *        └───────── ValueFiles                                            value.&lt;name&gt;
 *                        │
 *                    DiskVolume (a MapDB volume) ── DiskCalls ── RealDisk, or a simulated disk in tests
 * </pre>
 *
 * <p>Damage fails only the readers that need the affected records. It fails {@code open} only if the newest segment has
 * a corrupt header or may have lost records after the newest snapshot. The files alone do not reveal the following
 * damage, because a crash or a purge can leave the same state:
 *
 * <ul>
 *   <li>After a crash, corruption of the last frame, or with {@code forceSync=no} of any unsynced frame. It is
 *       truncated and reported in {@code repairs()}.
 *   <li>A newest segment that is zeroed from some frame to its end, replaced by an older copy, or deleted. A separate
 *       log directory without any segment is detected.
 *   <li>A newest segment that is truncated between two frames. Also one that is truncated at the end of a step of
 *       preallocation, or at or after the first 4 KB boundary in a frame whose space was not preallocated.
 *   <li>A snapshot or value that is deleted, or a value that is replaced by an older copy.
 * </ul>
 */
@NullMarked
package io.zookit.storage.mapdb;

import org.jspecify.annotations.NullMarked;
