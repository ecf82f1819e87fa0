package io.zookit.shell;

import java.util.Set;

/**
 * A shell command whose arguments follow the syntax of Apache ZooKeeper's CLI. All of Apache's commands and those in
 * {@link SessionCommands#OWN} are of this type. The other commands extend {@link ExtendedCommand} and are parsed by
 * picocli.
 *
 * @param name the command name
 * @param syntax the arguments, as shown in the help
 * @param flags the options without a value, without the dash
 * @param valued the options that take the next word as their value
 * @param operandsMin the minimum number of operands
 */
record Command(String name, String syntax, Set<String> flags, Set<String> valued, int operandsMin, Action action) {
    /** The implementation of a command. */
    interface Action {
        void run(Shell shell, Arguments arguments);
    }

    String usage() {
        return name + " " + syntax;
    }

    /** Returns whether the first operand is a znode path. */
    boolean isForPath() {
        return syntax.contains("path");
    }
}
