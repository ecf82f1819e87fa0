package io.zookit.simulator.explore;

/**
 * The statistics of a model checking run. A deviation is a step that differs from the default order of events.
 *
 * @param shape the initial disk state
 * @param states the number of distinct states of all servers, disks and links
 * @param steps the number of events, including those replayed to reach a state
 * @param executions the number of executions that ran to completion or to a known state
 * @param completeDeviations the number of deviations up to which the search was exhaustive
 */
public record Exploration(InitialDisks shape, int states, long steps, long executions, int completeDeviations) {}
