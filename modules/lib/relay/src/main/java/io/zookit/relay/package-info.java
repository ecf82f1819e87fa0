/** Moves a session between members without its client noticing. Start at {@link io.zookit.relay.SessionRelay}. */
@NullMarked
package io.zookit.relay;

import org.jspecify.annotations.NullMarked;
