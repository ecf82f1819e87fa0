/** Connects the client to the subtree library. Internal: only the tools use it. */
@NullMarked
package io.zookit.client.subtree;

import org.jspecify.annotations.NullMarked;
