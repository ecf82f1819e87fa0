/**
 * In-memory storage for tests and embedded servers. Synced data lives as long as the provider that created the storage.
 *
 * <pre>
 *   MemoryStorageProvider ── MemoryContents, one for each pair of directories ── MemoryLog, MemorySnapshots, MemoryValues
 *           └ create() ───── MemoryStorage, which opens it
 * </pre>
 */
@NullMarked
package io.zookit.storage.memory;

import org.jspecify.annotations.NullMarked;
