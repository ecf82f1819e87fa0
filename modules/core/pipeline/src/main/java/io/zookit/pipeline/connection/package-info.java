/**
 * The state of a client connection, including its pending requests and unread output. Also contains
 * {@link io.zookit.pipeline.stage.reply.ReplyStage}, which writes responses and watch events.
 */
@NullMarked
package io.zookit.pipeline.connection;

import org.jspecify.annotations.NullMarked;
