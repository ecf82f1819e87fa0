/** Divides the heap among znode data, responses and snapshots, and reports heap usage. */
@NullMarked
package io.zookit.pipeline.memory;

import org.jspecify.annotations.NullMarked;
