/** Connects the integrity checks and the repair to a configuration and its directories. Shared with the tools. */
@NullMarked
package io.zookit.server.repair;

import org.jspecify.annotations.NullMarked;
