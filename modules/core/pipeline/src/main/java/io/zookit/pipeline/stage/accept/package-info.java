/** ACCEPT, stage 1: listens for clients, and admits a connection within the limits. */
@NullMarked
package io.zookit.pipeline.stage.accept;

import org.jspecify.annotations.NullMarked;
