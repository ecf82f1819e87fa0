/** The request processor chain of a standalone server. Start reading at {@link io.zookit.pipeline.RequestPipeline}. */
@NullMarked
package io.zookit.pipeline;

import org.jspecify.annotations.NullMarked;
