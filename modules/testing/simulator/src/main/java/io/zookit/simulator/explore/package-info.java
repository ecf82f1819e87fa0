/**
 * Bounded model checking of three servers, which complements the random simulation.
 * {@link io.zookit.simulator.explore.Explorer} enumerates event orders, {@link io.zookit.simulator.explore.ModelEnsemble}
 * is the model, and {@link io.zookit.simulator.explore.ModelInvariants} holds the invariants.
 *
 * <p>An exhaustive search is infeasible, because an election alone has tens of thousands of states. The search
 * therefore starts from a default schedule: messages arrive before disk operations complete, time advances only when
 * nothing else can happen, and a stopped server restarts. Any other choice at a step is a deviation. All executions
 * with one deviation are run, and as many with two as the bounds allow. A state is restored by replaying the events
 * that led to it, and recognized by a hash of all fields. Every execution must end with all committed transactions on
 * all servers, so liveness is checked too.
 */
@NullMarked
package io.zookit.simulator.explore;

import org.jspecify.annotations.NullMarked;
