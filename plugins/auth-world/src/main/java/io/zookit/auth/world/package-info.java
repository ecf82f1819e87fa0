/** The {@code world} scheme, whose only ID is {@code anyone}. */
@NullMarked
package io.zookit.auth.world;

import org.jspecify.annotations.NullMarked;
