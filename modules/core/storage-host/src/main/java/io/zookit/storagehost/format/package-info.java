/** The encoding of a snapshot for storages that keep only bytes. */
@NullMarked
package io.zookit.storagehost.format;

import org.jspecify.annotations.NullMarked;
