/** Tracks the calls into a storage plugin, so that it is closed only after they have ended. */
@NullMarked
package io.zookit.storagehost.guard;

import org.jspecify.annotations.NullMarked;
