/** Interfaces for authorization plugins, which restrict access by identity, path and permission. */
@NullMarked
package io.zookit.spi.authorization;

import org.jspecify.annotations.NullMarked;
