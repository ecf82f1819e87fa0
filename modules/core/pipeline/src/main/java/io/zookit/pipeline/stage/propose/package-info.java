/** PROPOSE, stage 5: passes each transaction to the consensus, and bounds the outstanding ones. */
@NullMarked
package io.zookit.pipeline.stage.propose;

import org.jspecify.annotations.NullMarked;
