package io.zookit.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** Renders the command list of {@code zkTool.sh help}, grouped by task. A command that is in no group is listed last. */
final class CommandGroups implements IHelpSectionRenderer {
    /** The output of {@code zkTool.sh --help}, which fits a terminal of 80 by 24 characters. */
    static final String EVERYDAY = """
            Usage: zkTool.sh [--config DIR] COMMAND [--server HOST:PORT] [OPTION...]

              status        Show the members, health and fault tolerance
              owner         Show the holder and the waiters of a lock
              session       List, show or close sessions
              top           Show what causes the most load
              slow          Show slow requests and slow disks
              drain         Move clients and leadership off a member
              roll          Restart the members one at a time
              member        Add, remove or promote a member
              reload        Apply changes of zoo.cfg without a restart
              history       Show the changes of a subtree
              undelete      Recreate deleted znodes
              recover       Return a subtree to an earlier state
              backup        Save the znodes to a file
              restore       Write a backup to an ensemble
              purge         Delete old snapshots and logs
              check-config  Check whether a server would start
              plugin        Create, install or list plugins

            Without --server, commands use ZK_SERVER, or else the local zoo.cfg.
            "zkTool.sh help" lists all commands, and "zkTool.sh help COMMAND" the options.
            """;

    record Group(String heading, List<String> commands) {}

    static final List<Group> GROUPS = List.of(
            new Group("Monitor a running ensemble", List.of("status", "session", "owner", "top", "slow")),
            new Group(
                    "Change a running ensemble",
                    List.of("move-leader", "drain", "roll", "member", "reload", "takeover")),
            new Group("Undo a mistake", List.of("history", "read", "export", "recover", "undelete")),
            new Group("Back up, restore and free disk space", List.of("backup", "restore", "purge")),
            new Group("Configure a server", List.of("check-config", "shadow", "keys", "digest", "plugin")),
            new Group(
                    "Inspect and verify data",
                    List.of("verify", "summary", "dump", "log", "snapshot", "compare", "subtree")),
            new Group(
                    "Change a data directory (stop the server first)",
                    List.of(
                            "convert",
                            "set-members",
                            "stored-membership",
                            "resync",
                            "prepare-member",
                            "allow-vote",
                            "force-quorum",
                            "salvage")));

    @Override
    public String render(Help help) {
        Map<String, Help> remaining = new LinkedHashMap<>();
        help.subcommands().values().stream()
                .filter(command -> !command.commandSpec().usageMessage().hidden())
                .forEach(command -> remaining.put(command.commandSpec().name(), command));
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            Map<String, Help> commands = new LinkedHashMap<>();
            for (String name : group.commands()) {
                Help command = remaining.remove(name);
                if (command != null) {
                    commands.put(name, command);
                }
            }
            text.append(section(help, group.heading(), commands));
        }
        return text.append(section(help, "Other commands", remaining)).toString();
    }

    private static String section(Help help, String heading, Map<String, Help> commands) {
        return commands.isEmpty() ? "" : help.createHeading("%n" + heading + ":%n") + help.commandList(commands);
    }
}
