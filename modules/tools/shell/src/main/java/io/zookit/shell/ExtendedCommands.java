package io.zookit.shell;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.ParameterException;

/**
 * The commands that Apache ZooKeeper's CLI does not have. Their options are parsed by picocli, which is loaded only
 * when one of them is used.
 */
final class ExtendedCommands {
    private ExtendedCommands() {}

    static ExtendedCommand make(String name) {
        return switch (name) {
            case "cp" -> new CopyCommand();
            case "diff" -> new DiffCommand();
            case "du" -> new DiskUsageCommand();
            case "edit" -> new EditCommand();
            case "find" -> new FindCommand();
            case "grep" -> new GrepCommand();
            case "mirror" -> new MirrorCommand();
            case "tree" -> new TreeCommand();
            case "watch" -> new WatchCommand();
            case InitializeCommand.NAME -> new InitializeCommand();
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Executes one of {@link Shell#EXTENDED_COMMANDS}. */
    static void run(Shell shell, String name, List<String> words) {
        ExtendedCommand command = make(name);
        // An argument that starts with @ is a pattern or a name, not a file of arguments.
        CommandLine line = new CommandLine(command).setExpandAtFiles(false);
        try {
            line.parseArgs(words.toArray(new String[0]));
        } catch (ParameterException wrong) {
            throw CommandException.failed(wrong.getMessage() + "\n"
                    + line.getUsageMessage(Help.Ansi.OFF).strip());
        }
        if (line.isUsageHelpRequested()) {
            shell.out().print(line.getUsageMessage(Help.Ansi.OFF));
        } else {
            command.run(shell);
        }
    }
}
