/** REPLY, stage 9: sends events and responses in order. */
@NullMarked
package io.zookit.pipeline.stage.reply;

import org.jspecify.annotations.NullMarked;
