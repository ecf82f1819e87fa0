/** DECODE, stage 2: splits bytes into frames and decodes requests, or pauses a connection that lacks memory. */
@NullMarked
package io.zookit.pipeline.stage.decode;

import org.jspecify.annotations.NullMarked;
