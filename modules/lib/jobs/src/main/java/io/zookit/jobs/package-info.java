/** Starts, wakes and stops background jobs. Start at {@link io.zookit.jobs.Worker}. */
@NullMarked
package io.zookit.jobs;

import org.jspecify.annotations.NullMarked;
