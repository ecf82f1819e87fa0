package io.zookit.shell;

import picocli.CommandLine.Option;

/** Base class of the shell commands that Apache ZooKeeper's CLI does not have. {@link ExtendedCommands} lists them. */
abstract class ExtendedCommand {
    @Option(names = "--json", description = "Print one JSON value per line.")
    boolean json;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help.")
    boolean help;

    /** Executes the command, after picocli has set its options. */
    abstract void run(Shell shell);

    /** Prints an error if a znode could not be read. The command continues. */
    static void printError(Shell shell, SubtreeWalk.Node node) {
        if (node.error() != null) {
            shell.err().println(ErrorMessages.of(node.error()));
        }
    }
}
