/**
 * Interfaces for storage plugins, which store the transaction log, the snapshots and a few small values. Most plugins
 * implement {@link io.zookit.spi.storage.ByteStorage}, or {@link io.zookit.spi.storage.RemoteByteStorage} for a database
 * server. The rest of this text is for a plugin that implements
 * {@link io.zookit.spi.storage.Storage} itself.
 *
 * <p><b>Lifecycle.</b> Access no file before {@code open}, which must lock the directories, for example with
 * {@link io.zookit.spi.storage.ExclusiveFileLock}. The server calls {@code close} after all other calls have returned,
 * and after it has closed all readers and writers. An archive and a read-only view are independent of that.
 *
 * <p><b>Damage.</b> An ensemble member repairs itself after a {@link io.zookit.spi.storage.CorruptStorageException} or an
 * {@link io.zookit.spi.storage.UnreadableStorageException}. Any other failure, such as a wrong key or an unknown format,
 * stops the startup. A power failure must never look like damage. Fail only the calls that need the damaged data: a
 * corrupt old log file should fail neither {@code open} nor a reader that starts after it. Writing a snapshot or a value
 * must replace a corrupt one.
 *
 * <p><b>Snapshot blocks.</b> A writer that accepts blocks must also accept single znodes. A block has about 64 KB, plus
 * at most one znode or ACL. For a sink that accepts no blocks, decode them with {@code BlockDecoder}, and report its
 * {@code WireFormatException} as corruption. That class is in {@code zookit-wire}, which is not a stable API, so rebuild
 * such a plugin with each release.
 *
 * <p><b>Tests.</b> Implement {@code StorageFixture} of {@code zookit-tck}, and extend {@code LogStoreContract},
 * {@code SnapshotStoreContract}, {@code ValueStoreContract}, {@code StorageArchiveContract},
 * {@code StorageFilesContract} and {@code ServedStorageContract}. A storage on {@code zookit-disk} can add
 * {@code CrashContract}, {@code PurgeContract} and {@code UnforcedLogContract}.
 */
@NullMarked
package io.zookit.spi.storage;

import org.jspecify.annotations.NullMarked;
