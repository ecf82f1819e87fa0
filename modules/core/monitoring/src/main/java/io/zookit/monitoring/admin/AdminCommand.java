package io.zookit.monitoring.admin;

import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.Set;
import java.util.function.Function;

/**
 * An admin server command.
 *
 * @param names the primary name and the aliases
 * @param needs the command's prerequisites
 * @param answers computes the response on the state thread; fields that may be large are {@link ChunkedResult}
 */
public record AdminCommand(Command names, Set<Need> needs, Function<CommandContext, CommandAnswer> answers) {
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    /** A prerequisite of a command. */
    public enum Need {
        /** The server must be serving clients, at least in read-only mode. */
        SERVICE,
        /** Process and host information, which is slow to collect. */
        MACHINE,
        /** The sizes of the data directories, in addition to {@link #MACHINE}. */
        SIZES,
        /** The configuration and the system properties. Masking their secrets is slow. */
        SETTINGS,
        /** The statistics of each observer. */
        OBSERVERS,
        /** A reset of the observer statistics, in addition to {@link #OBSERVERS}. */
        OBSERVERS_RESET
    }

    /** Returns the response of a server that is not serving clients. */
    public static CommandAnswer notServing() {
        return CommandAnswer.failed(NOT_SERVING);
    }

    public boolean needs(Need need) {
        return needs.contains(need);
    }

    /** Runs the command. Call on the state thread, which must also fetch any chunked fields of the response. */
    public CommandAnswer answer(CommandContext context) {
        boolean serves = context.facts().serves() || context.facts().readsOnly();
        return serves || !needs(Need.SERVICE) ? answers.apply(context) : notServing();
    }
}
