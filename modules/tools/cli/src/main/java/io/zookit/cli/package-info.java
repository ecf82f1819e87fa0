/** The entry point of {@code zkTool.sh} and its table of commands. Each group of commands has a subpackage. */
@NullMarked
package io.zookit.cli;

import org.jspecify.annotations.NullMarked;
