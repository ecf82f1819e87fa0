/** The consensus of a standalone server: a transaction is committed once it is durable in the local log. */
@NullMarked
package io.zookit.consensus.single;

import org.jspecify.annotations.NullMarked;
