/** Builds a distribution from a plugin list, for {@code zkAssemble.sh}, the Maven plugin and the source build. */
@NullMarked
package io.zookit.cli.assembly;

import org.jspecify.annotations.NullMarked;
