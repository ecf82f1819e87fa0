/** The types that a node shares with its driver: settings, time, effects and status values. */
@NullMarked
package io.zookit.zab.driver;

import org.jspecify.annotations.NullMarked;
