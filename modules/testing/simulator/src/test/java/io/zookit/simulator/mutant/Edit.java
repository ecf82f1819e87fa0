package io.zookit.simulator.mutant;

/**
 * A text replacement that injects a bug into a production class.
 *
 * @param module the folder of the class below {@code modules} or {@code plugins}
 * @param type its simple name
 * @param from a text that occurs exactly once
 * @param to its replacement
 */
record Edit(String module, String type, String from, String to) {}
