/** AUTHENTICATE, stage 3: turns credentials into identities on the authentication threads. */
@NullMarked
package io.zookit.pipeline.stage.authenticate;

import org.jspecify.annotations.NullMarked;
