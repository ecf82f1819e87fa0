/** The commands that back up and restore znodes, and purge old snapshots and logs. */
@NullMarked
package io.zookit.cli.backup;

import org.jspecify.annotations.NullMarked;
