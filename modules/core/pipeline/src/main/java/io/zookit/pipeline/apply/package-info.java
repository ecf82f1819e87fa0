/** The COMMIT and APPLY stages, which apply committed transactions to the state and trigger watches. */
@NullMarked
package io.zookit.pipeline.apply;

import org.jspecify.annotations.NullMarked;
