/** The duties of the state thread that belong to no stage: closed connections and slow clients. */
@NullMarked
package io.zookit.pipeline.cycle;

import org.jspecify.annotations.NullMarked;
