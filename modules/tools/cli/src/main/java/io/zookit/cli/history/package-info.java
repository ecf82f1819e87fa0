/**
 * The commands that read and restore earlier states of znodes. Only this package may use the module
 * {@code io.zookit.history}, and only the command table may refer to this package.
 */
@NullMarked
package io.zookit.cli.history;

import org.jspecify.annotations.NullMarked;
