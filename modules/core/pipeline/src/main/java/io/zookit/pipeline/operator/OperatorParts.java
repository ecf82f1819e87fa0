package io.zookit.pipeline.operator;

import java.util.function.Predicate;

/**
 * What a server gives to its operators, beyond its pipeline.
 *
 * @param version the version that commands report; tools parse its leading numbers
 * @param isEnabled tests whether a four-letter command is enabled
 */
public record OperatorParts(
        String version, Predicate<String> isEnabled, ConfigReloader reloader, HistoryJobs history) {}
