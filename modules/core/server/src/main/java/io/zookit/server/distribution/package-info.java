/** Copies the plugin configuration of a distribution. It is not in the tools, because an image may omit those. */
@NullMarked
package io.zookit.server.distribution;

import org.jspecify.annotations.NullMarked;
