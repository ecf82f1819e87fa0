/** PROPOSE, stage 5: turns a write into a transaction with the next zxid, and bounds the outstanding ones. */
@NullMarked
package io.zookit.pipeline.stage.propose;

import org.jspecify.annotations.NullMarked;
