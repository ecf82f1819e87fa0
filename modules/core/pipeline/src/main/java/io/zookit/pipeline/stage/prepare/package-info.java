/** PREPARE, stage 4: decides when a request starts, enforces limits, and turns a write into a transaction. */
@NullMarked
package io.zookit.pipeline.stage.prepare;

import org.jspecify.annotations.NullMarked;
