package io.zookit.cli.ensemble;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.ServerLine;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change the membership of a running ensemble. */
@Command(
        name = "member",
        description = {
            "Add, remove or promote a member of a running ensemble.",
            "Requires reconfigEnabled=true, and write permission on /zookeeper/config."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            MemberCommand.Add.class,
            MemberCommand.Remove.class,
            MemberCommand.Promote.class,
            MemberCommand.Check.class
        },
        mixinStandardHelpOptions = true)
public final class MemberCommand {
    /** The options of every change. */
    abstract static class Change extends EnsembleCommand {
        @Option(
                names = "--force",
                description =
                        "Skip the checks for a quorum and for lag. The leader still rejects a membership without a connected quorum.")
        private boolean force;

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                converter = Converters.Seconds.class,
                description = "How long to wait at each step. Default: 300s.")
        private int timeoutSeconds = 300;

        final MembershipEditor editor() {
            return new MembershipEditor(access(), timeout(timeoutSeconds), force, out());
        }
    }

    /** The options of a change that can add a voter. */
    abstract static class VoterChange extends Change {
        @Option(names = "--group", paramLabel = "N", description = "The voter's group, if the ensemble has groups.")
        private @Nullable Long group;

        @Option(names = "--weight", paramLabel = "N", description = "The voter's weight in its group. Default: 1.")
        private @Nullable Long weight;

        /** Returns the function that assigns the voter to its group. */
        final UnaryOperator<EnsembleConfig> grouping(long id) {
            if (Objects.requireNonNullElse(group, 0L) < 0 || Objects.requireNonNullElse(weight, 0L) < 0) {
                throw invalid("--group and --weight must not be negative");
            }
            return config -> {
                if (config.groups().isEmpty()) {
                    if (group != null || weight != null) {
                        throw invalid("The ensemble has no groups, so --group and --weight do not apply");
                    }
                    return config;
                }
                Long chosen = group == null ? config.groups().get(id) : group;
                if (chosen == null) {
                    throw invalid("The ensemble has groups. Specify the group of server " + id + " with --group");
                }
                return config.withGroup(id, chosen, weight == null ? config.weight(id) : weight);
            };
        }
    }

    @Command(
            name = "add",
            description =
                    "Add a server without a vote and, unless it is an observer, promote it once it has caught up.",
            mixinStandardHelpOptions = true)
    static final class Add extends VoterChange {
        private static final String FORM = "server.ID=HOST:QUORUM_PORT:ELECTION_PORT[:observer][;CLIENT_PORT]";

        @Parameters(
                paramLabel = "LINE",
                description = {"'" + FORM + "'", "Omit the client port if the other entries do."})
        private String text = "";

        @Option(names = "--replace", description = "Change the addresses or the role of an existing member.")
        private boolean replace;

        private ServerLine parse(String text) {
            ServerLine line;
            try {
                line = ServerLine.parse(text.startsWith("server.") ? text : "server." + text);
            } catch (MembershipFormatException malformed) {
                throw invalid("Invalid server.N entry " + malformed.getMessage());
            }
            if (text.contains(",")) {
                throw invalid("Invalid server.N entry \"" + text + "\": expected '" + FORM + "'");
            }
            return line;
        }

        @Override
        public Integer call() throws InterruptedException {
            ServerLine line = parse(text.strip());
            editor().add(line, grouping(line.id()), replace);
            return ExitCodes.NORMAL;
        }
    }

    @Command(name = "remove", description = "Remove a member.", mixinStandardHelpOptions = true)
    static final class Remove extends Change {
        @Parameters(paramLabel = "ID", description = "The member to remove.")
        private String memberText = "";

        @Override
        public Integer call() throws InterruptedException {
            editor().remove(serverId(memberText));
            return ExitCodes.NORMAL;
        }
    }

    @Command(
            name = "promote",
            description = "Make an observer a voter once it has caught up.",
            mixinStandardHelpOptions = true)
    static final class Promote extends VoterChange {
        @Parameters(paramLabel = "ID", description = "The observer to promote.")
        private String memberText = "";

        @Override
        public Integer call() throws InterruptedException {
            long id = serverId(memberText);
            editor().promote(id, grouping(id));
            return ExitCodes.NORMAL;
        }
    }

    @Command(
            name = "check",
            description = "Check that your credentials may change the membership. Changes nothing.",
            mixinStandardHelpOptions = true)
    static final class Check extends EnsembleCommand {
        @Override
        public Integer call() throws InterruptedException {
            new MembershipEditor(access(), Duration.ZERO, false, out()).checkPermission();
            return ExitCodes.NORMAL;
        }
    }
}
