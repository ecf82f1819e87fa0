/**
 * The base classes of the commands, and their access to stored data and to running servers. Data is opened through
 * the kernel and the storage SPI with the same lock as in a server, so a tool and a server never have it open at the
 * same time.
 */
@NullMarked
package io.zookit.cli.common;

import org.jspecify.annotations.NullMarked;
