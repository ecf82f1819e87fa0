/**
 * Snapshot blocks: the znodes of a snapshot in the tree's own order and layout, as they are stored and sent between
 * members. {@link io.zookit.wire.block.BlockEncoder} describes the format. A storage or a transfer adds the checksums.
 */
@NullMarked
package io.zookit.wire.block;

import org.jspecify.annotations.NullMarked;
