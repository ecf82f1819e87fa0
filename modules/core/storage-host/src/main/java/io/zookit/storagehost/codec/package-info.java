/** Applies a storage codec to the log, the snapshots and the values of any storage. */
@NullMarked
package io.zookit.storagehost.codec;

import org.jspecify.annotations.NullMarked;
