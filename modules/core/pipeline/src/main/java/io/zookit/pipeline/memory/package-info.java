/** The account of the memory that clients use, and its limits. */
@NullMarked
package io.zookit.pipeline.memory;

import org.jspecify.annotations.NullMarked;
