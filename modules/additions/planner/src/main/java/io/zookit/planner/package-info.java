/** The plans that end a wait or a split brain. {@link io.zookit.planner.Planner} selects them. */
@NullMarked
package io.zookit.planner;

import org.jspecify.annotations.NullMarked;
