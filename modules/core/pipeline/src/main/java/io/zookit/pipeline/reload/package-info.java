/** Changes the limits and the superusers of a running pipeline. */
@NullMarked
package io.zookit.pipeline.reload;

import org.jspecify.annotations.NullMarked;
