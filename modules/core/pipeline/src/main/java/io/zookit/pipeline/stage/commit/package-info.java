/** COMMIT, stage 7: holds the highest committed zxid. */
@NullMarked
package io.zookit.pipeline.stage.commit;

import org.jspecify.annotations.NullMarked;
