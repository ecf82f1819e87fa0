/** Lets a relay, such as the gateway or Zookit's client, move its session to another member without a visible disconnect. */
@NullMarked
package io.zookit.moves;

import org.jspecify.annotations.NullMarked;
