/** The encoding of a snapshot for storages that keep only bytes. */
@NullMarked
package io.zookit.storage.format;

import org.jspecify.annotations.NullMarked;
