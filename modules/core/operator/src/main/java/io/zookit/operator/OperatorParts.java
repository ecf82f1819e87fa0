package io.zookit.operator;

import java.util.Set;

/**
 * What a server gives to its operators, beyond its pipeline.
 *
 * @param version the version that commands report; tools parse its leading numbers
 * @param words the enabled four-letter commands; {@code *} enables all
 */
public record OperatorParts(String version, Set<String> words, ConfigReloader reloader, HistoryJobs history) {}
