/** PREPARE, stage 4: decides when a request starts, enforces limits, and routes it. */
@NullMarked
package io.zookit.pipeline.stage.prepare;

import org.jspecify.annotations.NullMarked;
