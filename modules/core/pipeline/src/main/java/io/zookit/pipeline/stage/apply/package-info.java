/** APPLY, stage 8: changes the tree and the sessions, and fires watches. */
@NullMarked
package io.zookit.pipeline.stage.apply;

import org.jspecify.annotations.NullMarked;
