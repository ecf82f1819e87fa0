/** The leader role. Its state ends with the role. */
@NullMarked
package io.zookit.zab.leader;

import org.jspecify.annotations.NullMarked;
