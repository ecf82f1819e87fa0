/** The request processor chain, {@link io.zookit.node.RequestPipeline}, and the wiring of one server, {@link io.zookit.node.Node}. */
@NullMarked
package io.zookit.node;

import org.jspecify.annotations.NullMarked;
