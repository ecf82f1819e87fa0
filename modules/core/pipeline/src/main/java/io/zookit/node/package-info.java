/** Wires a pipeline, its replication, the operators and the additions into one server. */
@NullMarked
package io.zookit.node;

import org.jspecify.annotations.NullMarked;
