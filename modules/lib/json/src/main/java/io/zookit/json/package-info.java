/** Converts maps and lists to and from JSON. */
@NullMarked
package io.zookit.json;

import org.jspecify.annotations.NullMarked;
