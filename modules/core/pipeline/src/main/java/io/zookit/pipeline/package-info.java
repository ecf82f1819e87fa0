/** The request processor chain, {@link io.zookit.pipeline.RequestPipeline}, and the wiring of one server, {@link io.zookit.pipeline.Node}. */
@NullMarked
package io.zookit.pipeline;

import org.jspecify.annotations.NullMarked;
