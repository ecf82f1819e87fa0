/**
 * The invariants, each in its own {@link io.zookit.simulator.check.Checker}. INVARIANTS.md lists them by number:
 * I for safety and L for liveness. The simulation reports every event to {@link io.zookit.simulator.check.Checkers} as
 * it occurs, and a broken invariant immediately throws a {@link io.zookit.simulator.check.Violation}.
 */
@NullMarked
package io.zookit.simulator.check;

import org.jspecify.annotations.NullMarked;
