/** The stages of the request processor chain, and the components that every server has. They are called by {@link io.zookit.node.RequestPipeline}. */
@NullMarked
package io.zookit.pipeline;

import org.jspecify.annotations.NullMarked;
