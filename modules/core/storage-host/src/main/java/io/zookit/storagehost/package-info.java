/** Composes the layers of a storage, and determines which storage owns the data in a directory. */
@NullMarked
package io.zookit.storagehost;

import org.jspecify.annotations.NullMarked;
