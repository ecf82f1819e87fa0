/**
 * The commands that replace the servers of a running ensemble one member at a time, while clients keep working: {@code roll}, and {@code takeover} for
 * a migration from or to Apache ZooKeeper. {@link io.zookit.cli.rollout.Rollout} is their loop.
 */
@NullMarked
package io.zookit.cli.rollout;

import org.jspecify.annotations.NullMarked;
