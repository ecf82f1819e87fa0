/** This server's log, epochs and commit floor, and how much of them is durable. */
@NullMarked
package io.zookit.zab.storage;

import org.jspecify.annotations.NullMarked;
