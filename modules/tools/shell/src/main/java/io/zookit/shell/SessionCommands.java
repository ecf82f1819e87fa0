package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.ProductVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** The commands for the session and the shell itself. */
final class SessionCommands {
    private static final int HISTORY_SHOWN = 11;

    /** The commands that Apache ZooKeeper's CLI does not have. */
    static final Set<String> OWN = Set.of("cd", "pwd", "help");

    private SessionCommands() {}

    static List<Command> all() {
        return List.of(
                command("addauth", "scheme auth", 1, SessionCommands::authenticate),
                command("whoami", "", 0, SessionCommands::identities),
                command("sync", "path", 1, SessionCommands::sync),
                command("printwatches", "on|off", 0, SessionCommands::printWatches),
                command("connect", "host:port", 0, SessionCommands::connect),
                command("close", "", 0, (shell, arguments) -> shell.disconnect()),
                command("history", "", 0, SessionCommands::history),
                command("redo", "cmdno", 1, SessionCommands::redo),
                command("version", "", 0, SessionCommands::version),
                command("help", "[command]", 0, SessionCommands::help),
                command("cd", "[path]", 0, SessionCommands::change),
                command("pwd", "", 0, (shell, arguments) -> shell.out().println(shell.currentPath())),
                command("quit", "", 0, (shell, arguments) -> shell.quit()),
                command("exit", "", 0, (shell, arguments) -> shell.quit()));
    }

    private static Command command(String name, String syntax, int operandsMin, Command.Action action) {
        return new Command(name, syntax, Set.of(), Set.of(), operandsMin, action);
    }

    private static void authenticate(Shell shell, Arguments arguments) {
        List<String> operands = arguments.operands();
        String secret = operands.size() > 1 ? operands.get(1) : "";
        // Rejected credentials end the session, which is printed as an event.
        var _ = shell.client()
                .authenticate(operands.get(0), secret.getBytes(StandardCharsets.UTF_8))
                .whenComplete((accepted, failure) -> {
                    if (failure instanceof ClientException known && known.code() == ErrorCode.CONNECTION_LOSS) {
                        shell.err().println(ErrorMessages.of(known));
                    }
                });
    }

    private static void help(Shell shell, Arguments arguments) {
        if (!arguments.operands().isEmpty()) {
            String name = arguments.operands().get(0);
            Command known = shell.commands().get(name);
            if (known != null) {
                shell.out().println(known.usage());
            } else if (Shell.EXTENDED_COMMANDS.contains(name)) {
                ExtendedCommands.run(shell, name, List.of("--help"));
            } else {
                throw CommandException.failed("Unknown command: " + name);
            }
            return;
        }
        shell.printUsage();
        shell.err().println("Zookit extensions (for details, run help COMMAND or COMMAND --help):");
        Shell.EXTENDED_COMMANDS.forEach(name -> shell.err().println("\t" + name));
        OWN.stream().sorted().forEach(name -> shell.err().println("\t" + shell.usage(name)));
        shell.err()
                .println(
                        "\t--json with ls, get, stat, getAcl and all of these; get -o FILE, set and create -i FILE for raw data");
        shell.err().println("\tcreate -p creates missing parents; -- ends the options of any command");
    }

    private static void change(Shell shell, Arguments arguments) {
        String currentPath = arguments.operands().isEmpty() ? ZnodePath.ROOT : arguments.path();
        Client.await(shell.client().stat(currentPath, null));
        shell.currentPath(currentPath);
    }

    private static void identities(Shell shell, Arguments arguments) {
        shell.out().println("Auth scheme: User");
        Client.await(shell.client().identities()).forEach(id -> shell.out().println(id.scheme() + ": " + id.id()));
    }

    private static void sync(Shell shell, Arguments arguments) {
        Client.await(shell.client().sync(arguments.path()));
        shell.out().println("Sync is OK");
    }

    private static void printWatches(Shell shell, Arguments arguments) {
        if (arguments.operands().isEmpty()) {
            shell.out().println("printwatches is " + (shell.printsEvents() ? "on" : "off"));
        } else {
            shell.printEvents(arguments.operands().get(0).equals("on"));
        }
    }

    private static void connect(Shell shell, Arguments arguments) {
        shell.connect(
                arguments.operands().isEmpty()
                        ? shell.servers()
                        : arguments.operands().get(0));
    }

    private static void history(Shell shell, Arguments arguments) {
        List<String> lines = shell.history();
        for (int i = Math.max(0, lines.size() - HISTORY_SHOWN); i < lines.size(); i++) {
            shell.out().println(i + " - " + lines.get(i));
        }
    }

    private static void redo(Shell shell, Arguments arguments) {
        List<String> lines = shell.history();
        int number = lineNumber(arguments.operands().get(0));
        // The last line is this redo itself.
        if (number < 0 || number >= lines.size() - 1) {
            throw CommandException.failed("Command index out of range");
        }
        if (lines.get(number).strip().startsWith("redo")) {
            throw CommandException.failed("No redoing redos");
        }
        shell.run(Arguments.split(lines.get(number)));
    }

    private static int lineNumber(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException notANumber) {
            throw CommandException.failed(text + " is not a history index");
        }
    }

    private static void version(Shell shell, Arguments arguments) {
        shell.out().println("ZooKeeper CLI version: " + ProductVersion.get() + " (Zookit)");
    }
}
