/** The state thread, timers and background workers, and the tracking of their tasks for stall detection. */
@NullMarked
package io.zookit.pipeline.thread;

import org.jspecify.annotations.NullMarked;
