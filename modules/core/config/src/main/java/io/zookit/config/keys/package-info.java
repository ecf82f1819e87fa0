/**
 * Declares each configuration key once, as a constant with its properties. This package is not public API.
 *
 * <p>Each class of constants, such as {@link io.zookit.config.keys.StorageKey}, is one group of the configuration reference. A
 * constant reads its own value from a configuration; see {@link io.zookit.config.keys.DeclaredKey}.
 */
@NullMarked
package io.zookit.config.keys;

import org.jspecify.annotations.NullMarked;
