/**
 * Storage in the file formats of Apache ZooKeeper.
 *
 * <pre>
 *   FilesStorage ── FileLog ────── LogRecovery, LogFileWriter, LogEnd        log.&lt;zxid&gt;
 *        │             └────────── FileLogReader ── LogCursor, MissingRecords
 *        ├───────── SnapshotFiles ─ SnapshotFileWriter                   snapshot.&lt;zxid&gt;[.gz|.snappy]
 *        └───────── ValueFiles                          acceptedEpoch, currentEpoch, value.&lt;name&gt;
 *                       │
 *                   DiskCalls ── RealDisk, or a simulated disk in tests
 * </pre>
 *
 * <p>Damage fails only the readers that may need the affected records. It fails {@code open} only if the newest file
 * may have lost records after the newest snapshot. With {@code forceSync=no}, a power failure can lose the last
 * transactions of the newest log file, but nothing else. The files alone do not reveal:
 *
 * <ul>
 *   <li>Damage to the last batch before a crash, or to the last transaction of a file that ZooKeeper wrote.
 *   <li>A deleted snapshot or value, or an older copy of a value.
 *   <li>A newest log file that was deleted, replaced by an older copy, or truncated between two entries, as ZooKeeper
 *       does on purpose.
 *   <li>Whether a jump in the zxids between two files of one epoch is due to lost records or to a snapshot from a
 *       leader.
 * </ul>
 */
@NullMarked
package io.zookit.storage.files;

import org.jspecify.annotations.NullMarked;
