/** Classes that other modules of the server share. Not public API. */
@NullMarked
package io.zookit.config.internal;

import org.jspecify.annotations.NullMarked;
