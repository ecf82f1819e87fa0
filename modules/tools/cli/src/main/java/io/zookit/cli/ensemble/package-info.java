/** The commands that change the leader, the membership or the settings of a running ensemble. */
@NullMarked
package io.zookit.cli.ensemble;

import org.jspecify.annotations.NullMarked;
