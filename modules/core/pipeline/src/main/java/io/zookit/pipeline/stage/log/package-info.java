/** LOG, stage 6: appends transactions and syncs each batch, and monitors the free disk space. */
@NullMarked
package io.zookit.pipeline.stage.log;

import org.jspecify.annotations.NullMarked;
