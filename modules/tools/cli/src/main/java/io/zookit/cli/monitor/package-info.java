/** The commands that monitor a running ensemble. */
@NullMarked
package io.zookit.cli.monitor;

import org.jspecify.annotations.NullMarked;
