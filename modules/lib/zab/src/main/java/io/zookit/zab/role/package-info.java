/** The events that a role receives, the transitions that it can request, and its timers. */
@NullMarked
package io.zookit.zab.role;

import org.jspecify.annotations.NullMarked;
