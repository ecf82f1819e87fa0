/** Compares digests among the members, to find out whether this one has diverged. */
@NullMarked
package io.zookit.pipeline.digest.comparison;

import org.jspecify.annotations.NullMarked;
