/** Builds a complete storage, with checksums and crash recovery, on a {@link io.zookit.spi.storage.ByteStorage}. */
@NullMarked
package io.zookit.storagehost.framed;

import org.jspecify.annotations.NullMarked;
