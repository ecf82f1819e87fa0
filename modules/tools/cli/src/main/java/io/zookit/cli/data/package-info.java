/** The commands that inspect and change the data directory of a stopped server. */
@NullMarked
package io.zookit.cli.data;

import org.jspecify.annotations.NullMarked;
